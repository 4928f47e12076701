# Creating a league without the operator, and the expiry of unused ones.
touchline_node_test(league_expiry_test expiry_test.mjs LABELS api)
touchline_node_test(sign_up_test sign_up_test.mjs LABELS api)
touchline_node_test(sign_up_cluster_test cluster_test.mjs LABELS cluster)
