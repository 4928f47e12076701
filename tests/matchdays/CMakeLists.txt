# The admin pages for matches.
touchline_node_test(matchdays_page_test matchdays/matchdays_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(page_match_rules_test matchdays/match_rules_test.mjs LABELS page)
