# The read models, and the lists that they serve.
touchline_test(read_models_test SOURCES read_models_test.cpp
  LINKS touchline_installed_league touchline_http_client LABELS front)
touchline_node_test(lists_test lists/lists_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(cluster_lists_test lists/cluster_lists_test.mjs LABELS cluster)
