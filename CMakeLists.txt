cmake_minimum_required(VERSION 3.25)
include(cmake/compiler.cmake)
project(touchline VERSION 0.3.0 LANGUAGES C CXX)

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

list(APPEND CMAKE_MODULE_PATH ${CMAKE_SOURCE_DIR}/cmake)
option(TOUCHLINE_TESTS "Build the test suites" ON)
option(TOUCHLINE_BENCH "Build the benchmarks also without the tests" OFF)
option(TOUCHLINE_FUZZ "Build the fuzz targets; needs Clang (tools/fuzz)" OFF)

# A quarter of the time that GNU's linker takes, a hundred suites over.
find_program(TOUCHLINE_MOLD mold)
if(TOUCHLINE_MOLD)
  add_link_options(-fuse-ld=mold)
endif()

include(precompiled)       # touchline_precompiled(): headers of other libraries
include(touchline_room)    # touchline_room(): one library per room
include(touchline_tests)   # touchline_test(), touchline_tests(): its tests
include(dependencies)

# The rooms, in the order in which they may see one another: nodes -> actors -> storage -> messages; actors -> league.
add_subdirectory(league)
add_subdirectory(messages)
add_subdirectory(storage)
add_subdirectory(actors)
add_subdirectory(nodes)

add_subdirectory(packaging)

# The tests start the benchmarks too, which shows that they run.
if(TOUCHLINE_BENCH OR TOUCHLINE_TESTS)
  add_subdirectory(bench)
endif()
if(TOUCHLINE_TESTS)
  enable_testing()
  add_subdirectory(tests)
elseif(TOUCHLINE_FUZZ)
  add_subdirectory(tests/fuzz)
endif()
