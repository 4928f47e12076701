# Chooses the compilers, unless CXX or CMAKE_CXX_COMPILER names one. Read before project().
#
# Clang keeps the templates of a precompiled header instantiated, where GCC instantiates them again for each source.
if(NOT CMAKE_CXX_COMPILER AND NOT DEFINED ENV{CXX})
  find_program(TOUCHLINE_CLANG clang++-19)
  if(TOUCHLINE_CLANG)
    set(CMAKE_CXX_COMPILER ${TOUCHLINE_CLANG} CACHE FILEPATH "The C++ compiler")
    if(NOT CMAKE_C_COMPILER AND NOT DEFINED ENV{CC})
      string(REPLACE "clang++" clang clang_for_c ${TOUCHLINE_CLANG})
      set(CMAKE_C_COMPILER ${clang_for_c} CACHE FILEPATH "The C compiler")
    endif()
  endif()
endif()
