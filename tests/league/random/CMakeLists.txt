# Random seasons in the simulator, with invariants checked after each action.
foreach(part 1 2 3)
  touchline_node_test(random_league_${part}_test random_league_${part}_test.mjs LABELS api cluster background)
endforeach()
touchline_node_test(random_league_cases_test shrunk_cases_test.mjs LABELS api)
touchline_node_test(random_league_real_server_test real_server_test.mjs LABELS api)
touchline_node_test(random_league_runner_test runner_test.mjs LABELS api cluster)
touchline_node_test(random_league_shrinker_test shrinker_test.mjs)
