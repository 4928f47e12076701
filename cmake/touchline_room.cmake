# What every room has in common: warnings, sanitizers, ccache.

set(CMAKE_CXX_COMPILER_LAUNCHER ${CMAKE_SOURCE_DIR}/setup/compile)
# Precompiled headers that ccache can look into.
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  add_compile_options("SHELL:-Xclang -fno-pch-timestamp")
else()
  add_compile_options(-fpch-preprocess)
endif()
add_compile_options(-ffile-prefix-map=${CMAKE_SOURCE_DIR}/=)

# GCC collects its garbage from 128 MiB on, which a precompiled header alone exceeds. setup/common.sh counts 1.5 GiB for a compiler.
add_compile_options($<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=524288>)

set(TOUCHLINE_SANITIZE "" CACHE STRING "Sanitizers to build with, as -fsanitize= takes them")
if(TOUCHLINE_SANITIZE)
  add_compile_options(-fsanitize=${TOUCHLINE_SANITIZE} -fno-omit-frame-pointer -fno-sanitize-recover=all)
  add_link_options(-fsanitize=${TOUCHLINE_SANITIZE})
endif()

# What libFuzzer goes by. Only the targets in tests/fuzz/ are linked with its main().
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

# touchline_optimized(TARGET EFFORT): how hard Clang optimizes, which is half of its time. Unlike -Os, none of these needs
# precompiled headers of its own.
#
#   most     -O2: for loops over numbers and bytes, and for what every command passes
#   some     -O2, but inlining as much as at -Os
#   little   the same at -O1: for what has little share in the time of a command
#
# Less than that slows everything: of a template that many sources have, the linker takes the first.
function(touchline_optimized target effort)
  if(NOT CMAKE_CXX_COMPILER_ID STREQUAL Clang OR effort STREQUAL most)
    return()
  endif()
  target_compile_options(${target} PRIVATE "SHELL:-mllvm -inline-threshold=50")
  # Later versions refuse headers that were precompiled at another level.
  if(effort STREQUAL little AND CMAKE_CXX_COMPILER STREQUAL TOUCHLINE_CLANG)
    target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1>)
  endif()
endfunction()

# touchline_protos(NAME FOLDER PROTO...): the static library touchline_NAME of protoc's classes for files of FOLDER. A file is
# compiled again when it or one that it imports has changed, so that a change costs what depends on it.
function(touchline_protos name folder)
  set(generated ${CMAKE_BINARY_DIR}/generated)
  file(MAKE_DIRECTORY ${generated}/${folder})
  set(sources)
  foreach(proto ${ARGN})
    set(source ${PROJECT_SOURCE_DIR}/${folder}/${proto}.proto)
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${source})
    file(STRINGS ${source} imports REGEX "^import (public )?\"(messages|actors|nodes)/")
    list(TRANSFORM imports REPLACE "^import (public )?\"([^\"]*)\";.*" "${PROJECT_SOURCE_DIR}/\\2")
    set(out ${generated}/${folder}/${proto}.pb)
    add_custom_command(
      OUTPUT ${out}.cc ${out}.h
      COMMAND protobuf::protoc -I${PROJECT_SOURCE_DIR} --cpp_out=${generated} ${folder}/${proto}.proto
      WORKING_DIRECTORY ${PROJECT_SOURCE_DIR}
      DEPENDS ${source} ${imports}
      COMMENT "protoc ${folder}/${proto}.proto" VERBATIM)
    list(APPEND sources ${out}.cc)
  endforeach()
  add_library(touchline_${name} STATIC ${sources})
  target_include_directories(touchline_${name} SYSTEM PUBLIC ${generated})
  target_link_libraries(touchline_${name} PUBLIC protobuf::libprotobuf)
  # Clang takes minutes to instrument the largest of them.
  if(TOUCHLINE_FUZZ)
    target_compile_options(touchline_${name} PRIVATE -fno-sanitize=all)
  else()
    touchline_precompiled(touchline_${name} protobuf)
    touchline_optimized(touchline_${name} some)
  endif()
endfunction()

# touchline_room(NAME HEADERS SET OPTIMIZED EFFORT [BATCH N] SOURCES ... [HOT ...] [ALONE ...] LINKS ...): the static library
# touchline_NAME of the folder NAME. Headers are included by their path from the project's root: "league/table.hpp". SET is one of
# cmake/precompiled.cmake, EFFORT one of touchline_optimized; sources under HOT are optimized most.
# N sources are compiled as one, 16 unless it is said, because much of a source's time goes to headers and templates that its
# neighbours need too. Under ALONE stand sources whose private names are those of others, and those that change with the catalogue.
function(touchline_room name)
  cmake_parse_arguments(room "" "HEADERS;OPTIMIZED;BATCH" "SOURCES;HOT;ALONE;LINKS" ${ARGN})
  if(NOT room_BATCH)
    set(room_BATCH 16)
  endif()
  add_library(touchline_${name} STATIC ${room_SOURCES} ${room_ALONE})
  touchline_optimized(touchline_${name} ${room_OPTIMIZED})
  set(parts touchline_${name})
  if(room_HOT)
    add_library(touchline_${name}_hot OBJECT ${room_HOT})
    target_sources(touchline_${name} PRIVATE $<TARGET_OBJECTS:touchline_${name}_hot>)
    list(APPEND parts touchline_${name}_hot)
  endif()
  foreach(part IN LISTS parts)
    target_include_directories(${part} PUBLIC ${PROJECT_SOURCE_DIR})
    target_link_libraries(${part} PUBLIC ${room_LINKS} PRIVATE touchline_warnings)
    touchline_precompiled(${part} ${room_HEADERS})
    set_target_properties(${part} PROPERTIES UNITY_BUILD ON UNITY_BUILD_BATCH_SIZE ${room_BATCH})
  endforeach()
  set_source_files_properties(${room_ALONE} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()
