# Deleting a league.
touchline_node_test(cluster_deletion_test cluster_deletion_test.mjs LABELS cluster)
touchline_node_test(league_deletion_test league_deletion_test.mjs LABELS api)
