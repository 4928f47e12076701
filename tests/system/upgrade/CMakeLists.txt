# Data from released versions, upgrades, and rollbacks by mistake.
touchline_tests(stored_data_tests TESTS stored_data_test
  LINKS touchline_installed_league touchline_real_cluster NEEDS touchline LABELS cluster TIMEOUT 600)

touchline_node_test(mistaken_rollback_test mistaken_rollback_test.mjs LABELS cluster)
touchline_node_test(stored_release_test stored_release_test.mjs LABELS cluster)
touchline_node_test(stored_0_4_test stored_0_4_test.mjs LABELS cluster)
# The stored cluster has fixed ports, and other tests start it too.
set_tests_properties(stored_data_test PROPERTIES RESOURCE_LOCK stored_cluster_ports)
