# Has setup/caf build CAF into this machine's cache, unless CAF_ROOT names another one.
#
# A CAF that happens to be installed is not used: it lacks the compiler flags of setup/caf, without which a connection that is reset
# can end the process. 0.19.5 removed the test scheduler that the simulation uses.
set(oldest_caf 0.18)
set(first_incompatible_caf 0.19.5)

# Configuring again asks setup/caf again: its answer changes with its options and with the compiler.
set_property(DIRECTORY ${PROJECT_SOURCE_DIR} APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
  ${PROJECT_SOURCE_DIR}/setup/caf ${PROJECT_SOURCE_DIR}/setup/library.sh)
unset(CAF_DIR CACHE)

set(caf_sanitizer)
if(TOUCHLINE_SANITIZE MATCHES "thread")
  set(caf_sanitizer thread)
elseif(TOUCHLINE_SANITIZE MATCHES "address")
  set(caf_sanitizer address)
endif()

# CAF's package names OpenSSL's targets without looking for them.
find_package(OpenSSL REQUIRED)

if(NOT CAF_ROOT)
  set(CAF_ROOT "$ENV{CAF_ROOT}")
endif()

if(CAF_ROOT)
  # CAF's package only answers to its exact version, so the version is looked up first.
  find_package(CAF 0.18.7 CONFIG QUIET PATHS ${CAF_ROOT} NO_DEFAULT_PATH)
  foreach(version IN LISTS CAF_CONSIDERED_VERSIONS)
    if(NOT CAF_FOUND AND version VERSION_GREATER_EQUAL oldest_caf AND version VERSION_LESS first_incompatible_caf)
      find_package(CAF ${version} EXACT CONFIG QUIET PATHS ${CAF_ROOT} NO_DEFAULT_PATH)
    endif()
  endforeach()
  if(NOT CAF_FOUND)
    message(FATAL_ERROR "CAF_ROOT is ${CAF_ROOT}, which has no CAF from ${oldest_caf} on and before ${first_incompatible_caf}. "
      "Unset CAF_ROOT to have CAF built.")
  endif()
else()
  set(caf_command ${CMAKE_COMMAND} -E env CXX=${CMAKE_CXX_COMPILER} ${PROJECT_SOURCE_DIR}/setup/caf)
  if(caf_sanitizer)
    list(APPEND caf_command --sanitize ${caf_sanitizer})
  endif()
  execute_process(COMMAND ${caf_command}
    OUTPUT_VARIABLE caf_prefix OUTPUT_STRIP_TRAILING_WHITESPACE RESULT_VARIABLE caf_status)
  if(NOT caf_status EQUAL 0)
    message(FATAL_ERROR "CAF is missing and could not be built; the lines above say why.")
  endif()
  find_package(CAF 0.18.7 REQUIRED CONFIG PATHS ${caf_prefix} NO_DEFAULT_PATH)
endif()
message(STATUS "CAF ${CAF_VERSION} in ${CAF_DIR}")
