# Touchline as a library: used from other projects, as docs/developer/actors.md describes.
foreach(suite bank booking compilers extension_points faulty_handlers faulty_releases guide mistakes services stored_application)
  touchline_node_test(library_${suite}_test ${suite}_test.mjs LABELS library)
endforeach()

# Builds the whole runtime again, from the compiler cache if that has it.
touchline_node_test(library_fetch_content_test fetch_content_test.mjs LABELS library packaging)
set_tests_properties(library_fetch_content_test PROPERTIES TIMEOUT 3000)
