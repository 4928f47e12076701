# Everything that Touchline stands on. setup/packages installs what Debian has, setup/caf and setup/raft build the rest.
# Headers of imported targets are system headers, so that GCC's warnings about CAF's do not stop the build.
find_package(Threads REQUIRED)
find_package(PkgConfig REQUIRED)
find_package(Protobuf REQUIRED)
find_package(spdlog REQUIRED)
find_package(CLI11 REQUIRED)
find_package(tl-expected REQUIRED)
find_package(nlohmann_json REQUIRED)
find_package(pugixml REQUIRED)
find_package(Boost 1.74 REQUIRED)
include(caf)
include(raft)
if(TOUCHLINE_TESTS)
  find_package(Boost 1.74 REQUIRED COMPONENTS unit_test_framework)
  find_package(rapidcheck REQUIRED)
endif()
pkg_check_modules(lmdb REQUIRED IMPORTED_TARGET lmdb)
pkg_check_modules(xxhash REQUIRED IMPORTED_TARGET libxxhash)
pkg_check_modules(zstd REQUIRED IMPORTED_TARGET libzstd)
pkg_check_modules(edit REQUIRED IMPORTED_TARGET libedit)
pkg_check_modules(sodium REQUIRED IMPORTED_TARGET libsodium)
pkg_check_modules(curl REQUIRED IMPORTED_TARGET libcurl)
pkg_check_modules(icu REQUIRED IMPORTED_TARGET icu-uc icu-i18n)
find_package(date REQUIRED)
if(TOUCHLINE_LEAGUE)
  pkg_check_modules(libzip REQUIRED IMPORTED_TARGET libzip)
  pkg_check_modules(libxml2 REQUIRED IMPORTED_TARGET libxml-2.0)
  find_library(TOUCHLINE_CSV_LIBRARY csv REQUIRED)
endif()

# libbacktrace comes with GCC. Its header is copied, because the other headers in that folder are not for Clang.
execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libbacktrace.a
  OUTPUT_VARIABLE backtrace_library OUTPUT_STRIP_TRAILING_WHITESPACE COMMAND_ERROR_IS_FATAL ANY)
file(REAL_PATH ${backtrace_library} backtrace_library)
cmake_path(GET backtrace_library PARENT_PATH backtrace_folder)
configure_file(${backtrace_folder}/include/backtrace.h ${PROJECT_BINARY_DIR}/backtrace/backtrace.h COPYONLY)
add_library(touchline_backtrace STATIC IMPORTED GLOBAL)
set_target_properties(touchline_backtrace PROPERTIES
  IMPORTED_LOCATION ${backtrace_library} INTERFACE_INCLUDE_DIRECTORIES ${PROJECT_BINARY_DIR}/backtrace)

# Actors allocate on one thread and free on another, which jemalloc does better than the C library; the sanitizers bring
# allocators of their own.
if(TOUCHLINE_SANITIZE)
  add_library(touchline_allocator INTERFACE)
else()
  pkg_check_modules(jemalloc REQUIRED IMPORTED_TARGET jemalloc)
  add_library(touchline_allocator INTERFACE)
  target_link_libraries(touchline_allocator INTERFACE PkgConfig::jemalloc)
endif()

# See precompiled_log.hpp.
add_library(touchline_formatting STATIC ${PROJECT_SOURCE_DIR}/cmake/formatting.cpp)
target_link_libraries(touchline_formatting PUBLIC spdlog::spdlog)
