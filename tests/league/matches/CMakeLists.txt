# Match rules, and changes to several matches.
touchline_tests(matches_tests
  TESTS batch_changes_test match_copies_test match_rules_test meetings_test old_records_test season_calendar_test
  LINKS touchline_installed_league)

touchline_node_test(match_routes_test match_routes_test.mjs)
touchline_node_test(suspensions_test suspensions_test.mjs LABELS cluster)
touchline_node_test(today_test today_test.mjs LABELS api)
touchline_node_test(departures_test departures_test.mjs)
touchline_node_test(departure_orders_test departure_orders_test.mjs)
touchline_node_test(match_day_test match_day_test.mjs LABELS cluster)
