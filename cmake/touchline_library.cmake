# What every library has in common: warnings, sanitizers, ccache.

set(CMAKE_CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/setup/compile)
# Precompiled headers that ccache can look into.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp" --include=${PROJECT_SOURCE_DIR}/setup/caf_for_clang.hpp)
else()
  add_compile_options(-fpch-preprocess)
endif()
add_compile_options(-ffile-prefix-map=${PROJECT_SOURCE_DIR}/=)

# GCC collects its garbage from 128 MiB on, which a precompiled header alone exceeds. setup/common.sh counts 1.5 GiB for a compiler.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=524288>)

set(TOUCHLINE_SANITIZE "" CACHE STRING "Sanitizers to build with, as -fsanitize= takes them")
if(TOUCHLINE_SANITIZE)
  add_compile_options(-fsanitize=${TOUCHLINE_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${TOUCHLINE_SANITIZE})
  add_compile_definitions(TOUCHLINE_SANITIZED)
endif()
# With GCC's macro, protobuf's headers give map fields another layout than Debian's library has, and reflection on a map crashes.
# libstdc++ derives its own macro from that one.
if(TOUCHLINE_SANITIZE MATCHES "thread")
  add_compile_options(-U__SANITIZE_THREAD__ -D_GLIBCXX_TSAN=1)
  # GCC warns that the sanitizer ignores the fences around Asio's handlers. That can add reports, but hides none.
  add_compile_options($<$<CXX_COMPILER_ID:GNU>:-Wno-tsan>)
endif()

# What libFuzzer goes by. Only the targets in tests/system/fuzz/ are linked with its main().
if(TOUCHLINE_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
  add_link_options(-fsanitize=fuzzer-no-link)
endif()

# The same numbers on every machine: no fused multiply-add behind the arithmetic of the match model.
add_compile_options(-ffp-contract=off)

add_library(touchline_warnings INTERFACE)
target_compile_options(touchline_warnings INTERFACE -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wnon-virtual-dtor
  -Wold-style-cast -Woverloaded-virtual -Wimplicit-fallthrough)
# GCC's -Wshadow also objects to a parameter or a variable that has the name of a member.
target_compile_options(touchline_warnings INTERFACE $<IF:$<CXX_COMPILER_ID:GNU>,-Wshadow=local,-Wshadow>)
# Warnings stop the compiler that the tests are run with. Another one's must not keep anybody from building.
if(PROJECT_IS_TOP_LEVEL AND CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 17)
  target_compile_options(touchline_warnings INTERFACE -Werror)
endif()

set(touchline_generated ${PROJECT_BINARY_DIR}/generated)
include(touchline_batches)

# touchline_protos(NAME FILE...): the static library touchline_NAME of protoc's classes. The files are named as they are imported,
# also in touchline_batch(). Those that are in no batch are warm.
function(touchline_protos name)
  touchline_run_protoc(generated ${PROJECT_SOURCE_DIR} ${touchline_generated} ${ARGN})
  list(TRANSFORM ARGN REPLACE "\\.proto$" .pb.cc OUTPUT_VARIABLE sources)
  # Later versions of protoc repeat more private names in every file than touchline_batch_source() renames.
  if(Protobuf_VERSION VERSION_LESS 4)
    touchline_make_batches(batches ${name} warm ${sources})
  else()
    set(batches ${generated})
  endif()
  set(touchline_batches "" PARENT_SCOPE)
  add_library(touchline_${name} STATIC ${batches})
  set_property(GLOBAL APPEND PROPERTY TOUCHLINE_LIBRARIES touchline_${name})
  target_include_directories(touchline_${name} SYSTEM PUBLIC $<BUILD_INTERFACE:${touchline_generated}>)
  target_include_directories(touchline_${name} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include>)
  target_link_libraries(touchline_${name} PUBLIC protobuf::libprotobuf)
  # Clang takes minutes to instrument the largest of them. The other presets still check their memory accesses.
  if(TOUCHLINE_FUZZ)
    target_compile_options(touchline_${name} PRIVATE -fno-sanitize=all)
  else()
    touchline_precompiled(touchline_${name} protobuf)
    if(TOUCHLINE_SANITIZE)
      target_compile_options(touchline_${name} PRIVATE -fno-sanitize=undefined)
    endif()
  endif()
endfunction()

# touchline_library(NAME HEADERS SET [LEVEL LEVEL] [FOLDERS ...] [EXCEPT REGEX] [GENERATED ...] LINKS ...): the static library
# touchline_NAME of every source in and below the current folder, or FOLDERS. Headers are included by their path from the project's
# root. SET is one of cmake/precompiled.cmake.
#
# Sources are compiled in the batches that touchline_batch() has declared, and the rest by folder at LEVEL, which is hot by default.
# GENERATED sources hold tables, and are cold.
function(touchline_library name)
  cmake_parse_arguments(library "" "HEADERS;LEVEL;EXCEPT" "FOLDERS;GENERATED;LINKS" ${ARGN})
  set(patterns *.cpp)
  if(library_FOLDERS)
    list(TRANSFORM library_FOLDERS APPEND /*.cpp OUTPUT_VARIABLE patterns)
  endif()
  file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS ${patterns})
  if(library_EXCEPT)
    list(FILTER sources EXCLUDE REGEX ${library_EXCEPT})
  endif()
  if(NOT library_LEVEL)
    set(library_LEVEL hot)
  endif()
  touchline_make_batches(batches ${name} ${library_LEVEL} ${sources})
  set(touchline_batches "" PARENT_SCOPE)
  set_source_files_properties(${library_GENERATED} PROPERTIES COMPILE_OPTIONS "${touchline_cold_options}")

  add_library(touchline_${name} STATIC ${batches} ${library_GENERATED})
  set_property(GLOBAL APPEND PROPERTY TOUCHLINE_LIBRARIES touchline_${name})
  target_include_directories(touchline_${name} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
  target_link_libraries(touchline_${name} PUBLIC ${library_LINKS} PRIVATE $<BUILD_INTERFACE:touchline_warnings>)
  touchline_precompiled(touchline_${name} ${library_HEADERS})
endfunction()
