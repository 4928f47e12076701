# Compiles .proto files and generates their catalogue. This file is installed with the package.

# touchline_catalogue(NAME FILE...): the static library NAME with the classes of these .proto files, which are relative to the current
# source folder. Its header NAME.hpp declares all their messages, and the function NAME() for touchline::application.
function(touchline_catalogue name)
  if(NOT ARGN OR NOT name MATCHES "^[A-Za-z_][A-Za-z0-9_]*$")
    message(FATAL_ERROR "touchline_catalogue() takes a name that is valid in C++ and at least one .proto file, "
      "as in touchline_catalogue(bank_messages bank.proto).")
  endif()
  set(files)
  foreach(file IN LISTS ARGN)
    cmake_path(ABSOLUTE_PATH file NORMALIZE)
    cmake_path(RELATIVE_PATH file)
    if(NOT EXISTS "${CMAKE_CURRENT_SOURCE_DIR}/${file}" OR file MATCHES "^\\.\\./")
      message(FATAL_ERROR "touchline_catalogue(): there is no file ${file} in or below ${CMAKE_CURRENT_SOURCE_DIR}.")
    endif()
    if(file STREQUAL "${name}.proto")
      message(FATAL_ERROR "touchline_catalogue(): ${name} is also the name of ${file}. Call the catalogue ${name}_messages.")
    endif()
    list(APPEND files ${file})
  endforeach()
  set(generated "${CMAKE_CURRENT_BINARY_DIR}/${name}.generated")
  touchline_run_generator(table ${name} "${CMAKE_CURRENT_SOURCE_DIR}" "${generated}" ${files})
  touchline_run_expanded_protoc(classes ${name} "${generated}" ${files})
  add_library(${name} STATIC ${classes} ${table})
  target_include_directories(${name} SYSTEM PUBLIC "${generated}")
  target_link_libraries(${name} PUBLIC Touchline::touchline)
endfunction()

# The start of a protoc command that finds "touchline/options.proto" and the files below ROOT.
function(touchline_protoc_command out root)
  get_property(protoc GLOBAL PROPERTY TOUCHLINE_PROTOC)
  get_property(public GLOBAL PROPERTY TOUCHLINE_PROTO_FOLDER)
  set(${out} "${protoc}" "-I${public}" "-I${root}" PARENT_SCOPE)
endfunction()

# touchline_run_protoc(OUT ROOT GENERATED FILE...): OUT gets the sources that protoc writes to GENERATED. A file is compiled again
# when it or one of its imports has changed.
function(touchline_run_protoc out root generated)
  touchline_protoc_command(protoc "${root}")
  file(MAKE_DIRECTORY "${generated}")
  set(sources)
  foreach(file IN LISTS ARGN)
    string(REGEX REPLACE "\\.proto$" ".pb" stem "${generated}/${file}")
    add_custom_command(
      OUTPUT "${stem}.cc" "${stem}.h"
      COMMAND ${protoc} "--cpp_out=${generated}" "--dependency_out=${stem}.d" ${file}
      DEPFILE "${stem}.d"
      WORKING_DIRECTORY "${root}"
      COMMENT "protoc ${file}" VERBATIM)
    list(APPEND sources "${stem}.cc")
  endforeach()
  set(${out} ${sources} PARENT_SCOPE)
endfunction()

# touchline_run_expanded_protoc(OUT NAME GENERATED FILE...): the same for files that may have services, after
# touchline_run_generator(). protoc gets descriptors in which the services have become message options.
function(touchline_run_expanded_protoc out name generated)
  get_property(protoc GLOBAL PROPERTY TOUCHLINE_PROTOC)
  set(sources)
  foreach(file IN LISTS ARGN)
    string(REGEX REPLACE "\\.proto$" ".pb" relative "${file}")
    set(stem "${generated}/${relative}")
    set(staged "${generated}/.staged/${relative}")
    cmake_path(GET stem PARENT_PATH folder)
    file(MAKE_DIRECTORY "${folder}" "${generated}/.staged")
    # It waits for the catalogue's check, whose errors have line numbers. Unchanged classes keep their timestamps.
    add_custom_command(
      OUTPUT "${stem}.cc" "${stem}.h"
      COMMAND Touchline::catalogue_generator --expand ${name}.descriptors "${stem}.expanded"
      COMMAND "${protoc}" "--descriptor_set_in=${relative}.expanded" --cpp_out=.staged ${file}
      COMMAND "${CMAKE_COMMAND}" -E copy_if_different "${staged}.cc" "${staged}.h" "${folder}"
      DEPENDS "${generated}/${name}.descriptors" "${generated}/${name}.cpp" Touchline::catalogue_generator
      WORKING_DIRECTORY "${generated}"
      COMMENT "protoc ${file}" VERBATIM)
    list(APPEND sources "${stem}.cc")
  endforeach()
  set(${out} ${sources} PARENT_SCOPE)
endfunction()

# touchline_run_generator(OUT NAME ROOT GENERATED FILE...): checks the catalogue. OUT gets the source of the function NAME().
function(touchline_run_generator out name root generated)
  touchline_protoc_command(protoc "${root}")
  list(TRANSFORM ARGN REPLACE "(.+)\\.proto$" "${generated}/\\1.hpp" OUTPUT_VARIABLE headers)
  list(TRANSFORM ARGN PREPEND "${root}/" OUTPUT_VARIABLE protos)
  get_property(public GLOBAL PROPERTY TOUCHLINE_PROTO_FOLDER)
  set(stem "${generated}/${name}")
  add_custom_command(
    OUTPUT "${stem}.descriptors"
    COMMAND ${protoc} --include_imports --include_source_info "--descriptor_set_out=${stem}.descriptors" ${ARGN}
    COMMAND Touchline::catalogue_generator --depfile "${stem}.descriptors" "${stem}.d" "${public}" "${root}"
    DEPENDS ${protos} Touchline::catalogue_generator
    DEPFILE "${stem}.d"
    WORKING_DIRECTORY "${root}"
    COMMENT "Reading the catalogue ${name}" VERBATIM)
  add_custom_command(
    OUTPUT "${stem}.cpp" "${stem}.hpp" ${headers}
    COMMAND Touchline::catalogue_generator "${stem}.descriptors" "${generated}" ${name} ${ARGN}
    DEPENDS "${stem}.descriptors" Touchline::catalogue_generator
    COMMENT "Checking the catalogue ${name}" VERBATIM)
  set(${out} "${stem}.cpp" PARENT_SCOPE)
endfunction()
