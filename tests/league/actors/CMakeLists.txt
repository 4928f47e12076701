# The contexts and the runtime's parts on their own: decide and apply, without actors.
# Two halves, one for each core: whoever adds a message waits for them.
touchline_tests(contexts_tests BATCH 12
  TESTS calendar_test command_check_test deadline_table_test decided_seasons_test deferred_callers_test fixture_manager_test ledger_test mail_manager_test message_sender_test operations_test outbox_test pyramid_test
    restart_policy_test season_course_test season_decisions_test season_play_offs_test season_rules_test site_test sponsor_manager_test squad_test stats_manager_test
    team_manager_test team_transfers_test transfer_manager_test
  LINKS touchline_installed_league)
# Tells Boost.Test how to compare, which cannot be said within a namespace.
touchline_test(transfer_saga_test SOURCES transfer_saga_test.cpp LINKS touchline_installed_league)

touchline_test(event_loop_test SOURCES event_loop_test.cpp LINKS touchline_installed_league)

touchline_test(revision_test SOURCES revision_test.cpp LINKS touchline_installed_league)

# A season with its match desk.
touchline_tests(match_desk_tests
  TESTS league_reservations_test match_desk_test match_sheets_test
  LINKS touchline_installed_league)

touchline_test(archiving_test SOURCES archiving_test.cpp LINKS touchline_installed_league)

# On a node.
touchline_tests(actors_tests
  TESTS dead_letter_test deferred_answers_test every_message_test flows_test identity_test players_test pyramid_seasons_test
    read_cache_test runtime_test season_node_test transfers_test
  LINKS touchline_installed_league PkgConfig::lmdb)
