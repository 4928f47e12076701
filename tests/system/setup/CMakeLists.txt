# The scripts that prepare tests and read what is new, run as a user would.
foreach(suite compiler_cache progress test_targets check check_lint covered_paths last_passed levels release_check source_download
    sanitize test_costs toolchain)
  touchline_add_test(${suite}_script_test ${CMAKE_CURRENT_SOURCE_DIR}/${suite}_test ${CMAKE_BINARY_DIR})
  set_tests_properties(${suite}_script_test PROPERTIES TIMEOUT 300 SKIP_RETURN_CODE 77)
  touchline_schedule_test(${suite}_script_test "")
endforeach()

# protoc has no warning for any .proto file that the build compiles from the project's root.
set(patterns actors bench messages nodes server tests/runtime tests/support)
list(TRANSFORM patterns REPLACE "(.+)" "${PROJECT_SOURCE_DIR}/\\1/*.proto")
file(GLOB_RECURSE protos RELATIVE ${PROJECT_SOURCE_DIR} CONFIGURE_DEPENDS ${patterns})
list(FILTER protos EXCLUDE REGEX "^tests/runtime/services/")
touchline_protoc_command(protoc ${PROJECT_SOURCE_DIR})
touchline_add_test(protoc_warnings_test ${protoc} --fatal_warnings --descriptor_set_out=/dev/null ${protos})
touchline_schedule_test(protoc_warnings_test "")

# These files import each other from their own folder, as an application's do.
touchline_protoc_command(protoc ${PROJECT_SOURCE_DIR}/tests/runtime/services)
touchline_add_test(protoc_service_warnings_test ${protoc} --fatal_warnings --descriptor_set_out=/dev/null desk.proto shapes.proto)
touchline_schedule_test(protoc_service_warnings_test "")
