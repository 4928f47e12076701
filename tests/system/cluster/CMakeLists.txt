# Real clusters under faults: processes on ports of this machine.
touchline_tests(cluster_tests
  TESTS cluster_damage_test cluster_decisions_test cluster_determinism_test cluster_disk_test cluster_hang_test cluster_membership_test cluster_partition_test
    cluster_replacement_test cluster_season_test cluster_signals_test cluster_tls_test cluster_watch_test operator_test slow_network_test
    cluster_addresses_test application_name_test typed_client_test compact_test
  SOURCES ${PROJECT_SOURCE_DIR}/tests/support/pseudo_terminal.cpp ${PROJECT_SOURCE_DIR}/tests/support/league/season_model.cpp
  APART cluster_beyond_loopback_test cluster_full_disk_test cluster_ipv6_test cluster_netem_test
  LINKS touchline_real_cluster touchline_installed_league
  NEEDS touchline touchline_next bank
  LABELS cluster
  TIMEOUT 600)
set_tests_properties(cluster_replacement_test PROPERTIES TIMEOUT 1200)

# The program of a version that is still to come, for upgrades.
add_executable(touchline_next next_version.cpp)
target_link_libraries(touchline_next PRIVATE touchline_whole_server touchline_allocator touchline_warnings)
target_include_directories(touchline_next PRIVATE ${PROJECT_SOURCE_DIR})
touchline_only_tests(touchline_next)

touchline_node_test(cluster_ledger_test ledger_test.mjs LABELS cluster)
touchline_node_test(unwritable_data_test unwritable_data_test.mjs LABELS cluster)
