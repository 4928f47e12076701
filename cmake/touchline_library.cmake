# What every library has in common: warnings, sanitizers, ccache.

set(CMAKE_CXX_COMPILER_LAUNCHER ${PROJECT_SOURCE_DIR}/setup/compile)
# Precompiled headers that ccache can look into.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp")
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
endif()

# What libFuzzer goes by. Only the targets in tests/system/fuzz/ are linked with its main().
if(TOUCHLINE_FUZZ)
  add_compile_options(-fsanitize=fuzzer-no-link)
  add_link_options(-fsanitize=fuzzer-no-link)
endif()

# The same numbers on every machine: no fused multiply-add behind the arithmetic of the match model.
add_compile_options(-ffp-contract=off)

add_library(touchline_warnings INTERFACE)
target_compile_options(touchline_warnings INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion -Wsign-conversion
  -Wnon-virtual-dtor -Wold-style-cast -Woverloaded-virtual -Wimplicit-fallthrough)
# Warnings stop the compiler that the tests are run with. Another one's must not keep anybody from building.
if(CMAKE_CXX_COMPILER STREQUAL TOUCHLINE_CLANG)
  target_compile_options(touchline_warnings INTERFACE -Werror)
endif()

# touchline_quick_to_compile(TARGET): -O1 with less inlining, which halves Clang's time. Unlike -Os, it needs no precompiled
# headers of its own. Not for a library: of a template that many sources have, the linker takes the first.
function(touchline_quick_to_compile target)
  # Later versions of Clang refuse headers that were precompiled at another level.
  if(CMAKE_CXX_COMPILER STREQUAL TOUCHLINE_CLANG)
    target_compile_options(${target} PRIVATE "SHELL:-mllvm -inline-threshold=50" $<$<CONFIG:Release>:-O1>)
  endif()
endfunction()

set(touchline_generated ${PROJECT_BINARY_DIR}/generated)

# touchline_protos(NAME FILE...): the static library touchline_NAME of protoc's classes. The files are named as they are imported.
function(touchline_protos name)
  touchline_run_protoc(sources ${PROJECT_SOURCE_DIR} ${touchline_generated} ${ARGN})
  add_library(touchline_${name} STATIC ${sources})
  set_property(GLOBAL APPEND PROPERTY TOUCHLINE_LIBRARIES touchline_${name})
  target_include_directories(touchline_${name} SYSTEM PUBLIC $<BUILD_INTERFACE:${touchline_generated}>)
  target_include_directories(touchline_${name} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include>)
  target_link_libraries(touchline_${name} PUBLIC protobuf::libprotobuf)
  # Clang takes minutes to instrument the largest of them.
  if(TOUCHLINE_FUZZ)
    target_compile_options(touchline_${name} PRIVATE -fno-sanitize=all)
  else()
    touchline_precompiled(touchline_${name} protobuf)
  endif()
endfunction()

# touchline_library(NAME HEADERS SET [FOLDERS ...] [EXCEPT REGEX] [ALONE ...] LINKS ...): the static library
# touchline_NAME of every source in and below the current folder, or FOLDERS. Headers are included by their path from the project's
# root. SET is one of cmake/precompiled.cmake.
#
# The sources of a folder are compiled as one, in alphabetical order, because most of a source's time goes to headers that its
# neighbours need too. Their private names must therefore differ. Sources under ALONE are compiled separately.
function(touchline_library name)
  cmake_parse_arguments(library "" "HEADERS;EXCEPT" "FOLDERS;ALONE;LINKS" ${ARGN})
  set(patterns *.cpp)
  if(library_FOLDERS)
    list(TRANSFORM library_FOLDERS APPEND /*.cpp OUTPUT_VARIABLE patterns)
  endif()
  file(GLOB_RECURSE sources RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS ${patterns})
  if(library_EXCEPT)
    list(FILTER sources EXCLUDE REGEX ${library_EXCEPT})
  endif()
  list(SORT sources)
  foreach(source IN LISTS sources)
    cmake_path(GET source PARENT_PATH folder)
    string(MAKE_C_IDENTIFIER "all_${folder}" group)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${group})
  endforeach()
  set_source_files_properties(${library_ALONE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON UNITY_GROUP "")

  add_library(touchline_${name} STATIC ${sources} ${library_ALONE})
  set_property(GLOBAL APPEND PROPERTY TOUCHLINE_LIBRARIES touchline_${name})
  target_include_directories(touchline_${name} PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}>)
  target_link_libraries(touchline_${name} PUBLIC ${library_LINKS} PRIVATE $<BUILD_INTERFACE:touchline_warnings>)
  touchline_precompiled(touchline_${name} ${library_HEADERS})
  set_target_properties(touchline_${name} PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
endfunction()
