# Real clusters: processes on ports of this machine. Each suite takes part of a minute, most of it waiting.
add_library(touchline_real_cluster STATIC real_cluster.cpp recording_client.cpp slow_link.cpp test_network.cpp)
touchline_only_tests(touchline_real_cluster)
touchline_joined(touchline_real_cluster)
target_compile_definitions(touchline_real_cluster PRIVATE
  TOUCHLINE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" TOUCHLINE_BINARY_DIR="${CMAKE_BINARY_DIR}" BOOST_TEST_DYN_LINK=)
target_link_libraries(touchline_real_cluster PUBLIC touchline_installed_league nlohmann_json::nlohmann_json
  PRIVATE touchline_warnings Boost::unit_test_framework)
target_include_directories(touchline_real_cluster PUBLIC ${PROJECT_SOURCE_DIR})

touchline_tests(cluster_tests
  TESTS cluster_damage_test cluster_decisions_test cluster_determinism_test cluster_disk_test cluster_hang_test cluster_membership_test cluster_partition_test
    cluster_replacement_test cluster_season_test cluster_signals_test cluster_tls_test cluster_watch_test operator_test slow_network_test
    cluster_addresses_test application_name_test typed_client_test
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/../shell/pseudo_terminal.cpp ${CMAKE_CURRENT_SOURCE_DIR}/../properties/season_model.cpp
  APART cluster_beyond_loopback_test cluster_full_disk_test cluster_ipv6_test cluster_netem_test
  LINKS touchline_real_cluster touchline_installed_league
  NEEDS touchline touchline_next bank
  LABELS cluster
  TIMEOUT 600)

touchline_tests(backup_tests
  TESTS backup_test bucket_test cluster_backup_test league_rebuild_test
  LINKS touchline_real_cluster touchline_installed_league
  NEEDS touchline
  LABELS cluster
  TIMEOUT 600)

touchline_test(compact_test SOURCES compact_test.cpp LINKS touchline_real_cluster touchline_installed_league LABELS cluster TIMEOUT 600)
add_dependencies(compact_test touchline)

# The program of a version that is still to come, for upgrades.
add_executable(touchline_next next_version.cpp)
target_link_libraries(touchline_next PRIVATE touchline_server touchline_allocator touchline_warnings)
target_include_directories(touchline_next PRIVATE ${PROJECT_SOURCE_DIR})
touchline_only_tests(touchline_next)

touchline_busy_tests(cluster_replacement_test)
