# Cups: draws, ties, imports and discipline.
touchline_tests(cup_rule_tests
  TESTS bracket_test cup_test tie_test
  LINKS touchline_installed_league)

touchline_node_test(cup_discipline_test cup_discipline_test.mjs LABELS cluster)
touchline_node_test(cup_export_test cup_export_test.mjs LABELS front)
touchline_node_test(cup_forecast_test forecast_test.mjs LABELS cluster)
touchline_node_test(cup_history_test cup_history_test.mjs LABELS api)
touchline_node_test(cup_import_test cup_import_test.mjs LABELS league)
touchline_node_test(cup_rulings_test cup_rulings_test.mjs LABELS api)
touchline_node_test(cup_scheduling_test cup_scheduling_test.mjs LABELS api)
touchline_node_test(cup_season_test cup_season_test.mjs LABELS api)
touchline_node_test(cup_simulation_test simulation_test.mjs)
touchline_node_test(cup_teams_test cup_teams_test.mjs LABELS cluster)
touchline_node_test(real_cups_test real_cups_test.mjs LABELS league)
