# Random seasons on real servers, with invariants checked after each action.
touchline_node_test(random_league_test random_league_test.mjs LABELS api cluster)
