# The league's commands, run as a user would run them.
touchline_tests(league_command_tests
  TESTS replay_test season_tasks_test table_format_test
  LINKS touchline_installed_league touchline_real_cluster
  NEEDS touchline
  TIMEOUT 600)

touchline_node_test(saved_files_test saved_files_test.mjs LABELS cluster)
