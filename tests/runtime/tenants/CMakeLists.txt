# Downloading one league, loading it, and restoring it into a running cluster.
touchline_test(tenant_file_test SOURCES tenant_file_test.cpp LINKS touchline_installed_league)

touchline_node_test(league_move_test league_move_test.mjs LABELS api)
touchline_node_test(league_restore_test league_restore_test.mjs LABELS cluster)
touchline_node_test(whole_league_test whole_league_test.mjs LABELS cluster)
