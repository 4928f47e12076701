# Each context on its own: decide and apply, without actors.
touchline_tests(contexts_tests BATCH 6
  TESTS calendar_test decided_seasons_test fixture_manager_test ledger_test mail_manager_test pyramid_test season_course_test
    season_decisions_test season_play_offs_test season_rules_test site_test sponsor_manager_test squad_test stats_manager_test
    team_manager_test team_transfers_test transfer_manager_test
  LINKS touchline_installed_league)
# Tells Boost.Test how to compare, which cannot be said within a namespace.
touchline_test(transfer_saga_test SOURCES transfer_saga_test.cpp LINKS touchline_installed_league)

# A season with its match desk.
touchline_tests(match_desk_tests
  TESTS league_reservations_test match_desk_test match_sheets_test
  LINKS touchline_installed_league)

# On a node.
touchline_tests(league_node_tests
  TESTS every_message_test players_test pyramid_seasons_test season_node_test transfers_test
  LINKS touchline_installed_league touchline_lmdb)
