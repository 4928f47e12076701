# The installed program, used as on another machine.
foreach(suite install server_files setup upgrade)
  touchline_node_test(packaging_${suite}_test ${suite}_test.mjs LABELS install)
endforeach()

# The label "packaging" is for tests that build a package or a bare system.
foreach(suite manual package)
  touchline_node_test(packaging_${suite}_test ${suite}_test.mjs LABELS packaging)
endforeach()
add_test(NAME packaging_bare_root_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bare_root_test ${CMAKE_BINARY_DIR})
touchline_test_properties(packaging_bare_root_test 900 packaging)
set_tests_properties(packaging_bare_root_test PROPERTIES SKIP_RETURN_CODE 77)
