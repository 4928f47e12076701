# The admin pages that set a league up and take it into its next season.
touchline_node_test(pasted_teams_test new_league/pasted_teams_test.mjs LABELS page)
touchline_node_test(new_league_page_test new_league/new_league_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
