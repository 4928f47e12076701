# What is installed, and the Debian package of it, used as on another machine.
foreach(suite install manual package server_files setup upgrade)
  touchline_node_test(packaging_${suite}_test ${suite}_test.mjs LABELS packaging)
endforeach()

add_test(NAME packaging_bare_root_test COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/bare_root_test ${CMAKE_BINARY_DIR})
set_tests_properties(packaging_bare_root_test PROPERTIES LABELS packaging TIMEOUT 900 SKIP_RETURN_CODE 77)
touchline_busy_tests(packaging_bare_root_test packaging_manual_test packaging_package_test)
