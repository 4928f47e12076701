# Errors and other sentences of the server, in English and in translation.
touchline_tests(phrases_tests TESTS phrase_test LINKS touchline_runtime_messages)
touchline_node_test(written_phrases_test phrases/phrases_test.mjs LABELS documents)
touchline_node_test(german_page_test phrases/german_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
