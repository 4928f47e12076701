# A clock that is wrong, and is corrected.
touchline_tests(clock_tests TESTS doubted_decisions_test node_clock_test LINKS touchline_installed_league)
touchline_catalogue(alarm_messages alarms.proto)
touchline_level(alarm_messages cold)
touchline_tests(outage_tests TESTS outage_test LINKS alarm_messages touchline_testing)

touchline_node_test(wrong_clock_test wrong_clock_test.mjs NEEDS bank LABELS cluster)
