# A league's history, undo, and the History and Discipline pages.
touchline_tests(history_tests TESTS direct_json_test history_cache_test LINKS touchline_installed_league)
touchline_node_test(undo_property_test history/undo_property_test.mjs LABELS api)
touchline_node_test(stored_history_test history/stored_history_test.mjs LABELS api)
touchline_node_test(discipline_page_test history/discipline_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
