# Divisions, and the move from one season to the next.
touchline_tests(rollover_tests
  TESTS divisions_test large_league_test league_task_test random_leagues_test rollover_node_test rollover_test
    rollover_undo_test team_move_test
  LINKS touchline_installed_league touchline_http_client)

touchline_node_test(undo_node_test undo_node_test.mjs LABELS api)
touchline_node_test(promotion_test promotion_test.mjs LABELS api)
