# Checks the compiler. Touchline is built and tested with GCC; Clang is for the fuzzers, and needs GCC's C++ library too.
set(oldest_GNU 16)
set(oldest_Clang 22)
set(oldest ${oldest_${CMAKE_CXX_COMPILER_ID}})
if(NOT oldest OR CMAKE_CXX_COMPILER_VERSION VERSION_LESS oldest)
  message(FATAL_ERROR "Touchline needs GCC ${oldest_GNU} or later, but ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_ID} "
    "${CMAKE_CXX_COMPILER_VERSION}. Older compilers can miscompile co_await. "
    "Put a newer g++ first in PATH, or name it in CXX, and configure with --fresh.")
endif()
