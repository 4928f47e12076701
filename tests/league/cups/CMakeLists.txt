touchline_tests(cup_rule_tests
  TESTS bracket_test cup_test tie_test
  LINKS touchline_installed_league)
touchline_node_test(cup_public_page_test cups/public_pages_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
touchline_node_test(cup_play_through_test cups/play_through_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS cluster page)
touchline_node_test(real_cups_test cups/real_cups_test.mjs LABELS league)
touchline_node_test(cup_import_test cups/cup_import_test.mjs LABELS league)
touchline_node_test(cup_export_test cups/cup_export_test.mjs LABELS front)
touchline_node_test(cup_teams_test cups/cup_teams_test.mjs LABELS cluster)
touchline_node_test(cup_discipline_test cups/cup_discipline_test.mjs LABELS cluster)
touchline_node_test(cup_discipline_page_test cups/discipline_pages_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)
foreach(suite history scheduling season)
  touchline_node_test(cup_${suite}_test cups/cup_${suite}_test.mjs LABELS api)
endforeach()
touchline_node_test(cup_import_page_test cups/import_page_test.mjs
  NEEDS page-test/node_modules/playwright-core /usr/bin/chromium-headless-shell
  LABELS page)

touchline_node_test(cup_forecast_test cups/forecast_test.mjs LABELS cluster)
touchline_node_test(cup_simulation_test cups/simulation_test.mjs)
