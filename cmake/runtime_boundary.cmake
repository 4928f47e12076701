# The runtime knows no application: the build fails if one of its files includes or imports anything of the league.
#
# Included by the project, this file adds the check. The check runs it again as a script.
set(root ${CMAKE_CURRENT_LIST_DIR}/..)
cmake_path(NORMAL_PATH root)
set(runtime_folders text include/touchline messages/runtime storage actors/runtime nodes)

set(patterns)
foreach(folder IN LISTS runtime_folders)
  list(APPEND patterns ${root}/${folder}/*.?pp ${root}/${folder}/*.proto)
endforeach()

if(NOT CMAKE_SCRIPT_MODE_FILE)
  file(GLOB_RECURSE runtime_files CONFIGURE_DEPENDS ${patterns})
  add_custom_command(OUTPUT runtime_boundary.checked
    COMMAND ${CMAKE_COMMAND} -P ${CMAKE_CURRENT_LIST_FILE}
    COMMAND ${CMAKE_COMMAND} -E touch runtime_boundary.checked
    DEPENDS ${runtime_files} ${CMAKE_CURRENT_LIST_FILE}
    COMMENT "Checking that the runtime includes nothing of the league" VERBATIM)
  add_custom_target(touchline_runtime_boundary ALL DEPENDS runtime_boundary.checked)
  return()
endif()

list(JOIN runtime_folders "|" allowed)
file(GLOB_RECURSE runtime_files RELATIVE ${root} ${patterns})
foreach(file IN LISTS runtime_files)
  file(STRINGS ${root}/${file} lines REGEX "^(#include|import|import public) [\"<](actors|examples|league|messages|server|tests|web)/")
  list(FILTER lines EXCLUDE REGEX "[\"<](${allowed})/|^$")
  foreach(line IN LISTS lines)
    message(SEND_ERROR "${file} is part of the runtime and must not use the league: ${line}\n"
      "Declare an extension for it instead (docs/developer/architecture.md).")
  endforeach()
endforeach()
