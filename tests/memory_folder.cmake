# CTest reads this file before it runs the tests. It puts their temporary folders in memory, because hundreds of nodes that sync to
# one disk slow each other down until they time out. Set TMPDIR to choose another place.
if(NOT DEFINED ENV{TMPDIR})
  execute_process(COMMAND findmnt --noheadings --bytes --output AVAIL,OPTIONS --mountpoint /dev/shm
    OUTPUT_VARIABLE mount ERROR_QUIET)
  math(EXPR needed_bytes "6 << 30")
  # Some tests build programs there and run them.
  if(NOT mount MATCHES "noexec" AND mount MATCHES "([0-9]+) +rw")
    if(CMAKE_MATCH_1 GREATER needed_bytes)
      set(ENV{TMPDIR} /dev/shm)
    endif()
  endif()
endif()
