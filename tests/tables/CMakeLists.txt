# Ties, deciders, points and splits.
touchline_test(tables_test SOURCES tables_test.cpp LINKS touchline_installed_league)
touchline_node_test(rules_page_test tables/rules_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
