# Random seasons in the simulator, with invariants checked after each action.
foreach(part 1 2 3)
  touchline_node_test(random_league_${part}_test random_league_${part}_test.mjs LABELS api cluster background)
endforeach()
# So that a part is still running in the second half of the suite, where more tests wait.
set_tests_properties(random_league_3_test PROPERTIES DEPENDS random_league_1_test)
touchline_node_test(random_league_cases_test shrunk_cases_test.mjs LABELS api)
touchline_node_test(random_league_real_server_test real_server_test.mjs LABELS api)
touchline_node_test(random_league_runner_test runner_test.mjs LABELS api cluster)
touchline_node_test(random_league_shrinker_test shrinker_test.mjs)
