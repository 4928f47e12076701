cmake_minimum_required(VERSION 4.4)
project(touchline VERSION 0.5.0 LANGUAGES C CXX)
include(cmake/compiler.cmake)

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
# There are no modules, and looking for them would preprocess every source once more.
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${PROJECT_BINARY_DIR})

list(APPEND CMAKE_MODULE_PATH ${PROJECT_SOURCE_DIR}/cmake)
# A project that fetches Touchline builds only the runtime.
option(TOUCHLINE_LEAGUE "Build the league and its program, touchline" ${PROJECT_IS_TOP_LEVEL})
include(CMakeDependentOption)
cmake_dependent_option(TOUCHLINE_TESTS "Build the test suites" ON TOUCHLINE_LEAGUE OFF)
option(TOUCHLINE_BENCH "Build the benchmarks also without the tests" OFF)
option(TOUCHLINE_FUZZ "Build the fuzz targets; needs Clang (tools/fuzz)" OFF)

# A quarter of the time that GNU's linker takes, a hundred suites over.
find_program(TOUCHLINE_MOLD mold)
if(TOUCHLINE_MOLD)
  add_link_options(-fuse-ld=mold)
endif()

# Snapshots and views are kept while the build id stays the same. Not every compiler asks for one.
add_link_options(LINKER:--build-id)

include(precompiled)          # touchline_precompiled(): headers that are compiled once
include(touchline_catalogue)  # touchline_catalogue(): an application's messages
include(touchline_library)    # touchline_library(): one library for each layer
include(touchline_tests)      # touchline_test(), touchline_tests()
include(dependencies)

set_property(GLOBAL PROPERTY TOUCHLINE_PROTOC ${Protobuf_PROTOC_EXECUTABLE})
set_property(GLOBAL PROPERTY TOUCHLINE_PROTO_FOLDER ${PROJECT_SOURCE_DIR}/include)

# The runtime, lowest layer first.
add_subdirectory(text)
add_subdirectory(messages/runtime)
add_subdirectory(storage)
add_subdirectory(actors/runtime)
add_subdirectory(nodes)

get_property(touchline_runtime_libraries GLOBAL PROPERTY TOUCHLINE_LIBRARIES)
set(touchline_program_libraries ${touchline_runtime_libraries})
list(REMOVE_ITEM touchline_program_libraries touchline_testing)
touchline_hot_archive(touchline_hot_runtime ${touchline_program_libraries})
target_link_libraries(touchline_hot_runtime INTERFACE touchline_command_line)
list(APPEND touchline_runtime_libraries touchline_formatting)
include(runtime_boundary)

# What an application links: the public headers, and the runtime with its own headers and CAF's out of sight.
add_library(touchline_api INTERFACE)
add_library(Touchline::touchline ALIAS touchline_api)
# The public headers stay C++20, because released applications are built as that.
target_compile_features(touchline_api INTERFACE cxx_std_20)
target_link_libraries(touchline_api INTERFACE touchline_runtime_protos tl::expected
  $<LINK_ONLY:$<LINK_LIBRARY:WHOLE_ARCHIVE,touchline_hot_runtime>> $<LINK_ONLY:touchline_allocator>)
target_link_options(touchline_api INTERFACE LINKER:--build-id)
add_library(touchline_test_kit INTERFACE)
add_library(Touchline::testing ALIAS touchline_test_kit)
target_link_libraries(touchline_test_kit INTERFACE touchline_api $<LINK_ONLY:touchline_testing>)

if(NOT TOUCHLINE_LEAGUE)
  if(PROJECT_IS_TOP_LEVEL)
    include(packaging/library.cmake)
  endif()
  return()
endif()

# The league, one application of it.
add_subdirectory(league)
add_subdirectory(messages/league)
add_subdirectory(actors/league)
add_subdirectory(server)

add_subdirectory(packaging)

# What tests and benchmarks link to run the league in their own process.
if(TOUCHLINE_BENCH OR TOUCHLINE_TESTS OR TOUCHLINE_FUZZ)
  add_library(touchline_install_league OBJECT tests/support/install_league.cpp)
  target_link_libraries(touchline_install_league PRIVATE touchline_server touchline_warnings)
  touchline_precompiled(touchline_install_league league)
  touchline_level(touchline_install_league cold)
  add_library(touchline_installed_league INTERFACE)
  target_link_libraries(touchline_installed_league INTERFACE $<TARGET_OBJECTS:touchline_install_league> touchline_whole_server)

  # The only source that knows where this checkout is, so that the compiler cache serves the others to every checkout.
  add_library(touchline_paths STATIC tests/support/paths.cpp)
  target_include_directories(touchline_paths PUBLIC ${PROJECT_SOURCE_DIR})
  target_compile_definitions(touchline_paths PRIVATE
    TOUCHLINE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" TOUCHLINE_BINARY_DIR="${CMAKE_BINARY_DIR}")
  target_link_libraries(touchline_installed_league INTERFACE touchline_paths)
endif()

# The tests start the benchmarks too, which shows that they run.
if(TOUCHLINE_BENCH OR TOUCHLINE_TESTS)
  add_subdirectory(bench)
endif()
if(TOUCHLINE_TESTS)
  enable_testing()
  add_subdirectory(examples/bank)
  add_subdirectory(examples/booking)
  add_subdirectory(examples/parcels)
  # The library's tests build these programs. These targets give tools/check their compile commands.
  touchline_catalogue(counter_messages examples/counter/counter.proto)
  add_library(counter_example OBJECT examples/counter/main.cpp tests/data/long_form_counter/main.cpp)
  target_link_libraries(counter_example PRIVATE counter_messages)
  touchline_catalogue(conditionals_messages tests/data/conditionals/conditionals.proto)
  add_library(conditionals_example OBJECT tests/data/conditionals/main.cpp)
  target_link_libraries(conditionals_example PRIVATE conditionals_messages)
  set_target_properties(counter_messages counter_example conditionals_messages conditionals_example PROPERTIES EXCLUDE_FROM_ALL ON)
  add_subdirectory(tests)
elseif(TOUCHLINE_FUZZ)
  add_subdirectory(tests/system/fuzz)
endif()
