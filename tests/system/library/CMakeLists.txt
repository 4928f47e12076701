# Touchline as a library: used from other projects, as docs/developer/actors.md describes.
foreach(suite bank fetch_content guide mistakes)
  touchline_node_test(library_${suite}_test ${suite}_test.mjs LABELS library)
endforeach()
touchline_busy_tests(library_bank_test library_fetch_content_test library_mistakes_test)
set_tests_properties(library_fetch_content_test PROPERTIES TIMEOUT 1500)
