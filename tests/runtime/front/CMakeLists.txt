# The HTTP gateway, through real sockets. Tests with the whole program are in tests/system/front.
touchline_tests(front_tests BATCH 6
  TESTS async_client_test front_accounts_test front_breaker_test front_clients_test front_events_test front_metrics_test front_page_test
    front_requests_test front_routes_test front_rules_test http_server_test read_models_test
  APART front_promtool_test
  LINKS touchline_installed_league touchline_http_client
  LABELS front)

# What must not become slower as a server grows.
touchline_tests(front_scale_tests
  TESTS flow_index_test front_listeners_test front_queues_test league_export_test
  LINKS touchline_installed_league touchline_http_client
  NEEDS touchline
  LABELS front)

# How tenants share queues and limits.
touchline_tests(front_share_tests TESTS fair_shares_test thread_pool_test LINKS touchline_front LABELS front)

# An application other than the league, which needs a process of its own.
touchline_catalogue(locker_messages locker.proto)
touchline_test(front_any_application_test SOURCES any_application_test.cpp application_routes_test.cpp queries_test.cpp
  voucher_routes.cpp
  LINKS locker_messages touchline_front touchline_http_client LABELS front)

# With the seeds of the fuzz target.
touchline_test(front_fuzzed_test SOURCES front_fuzzed_test.cpp ${PROJECT_SOURCE_DIR}/tests/system/fuzz/request_target.cpp
  LINKS touchline_installed_league touchline_http_client touchline_fuzz_parts LABELS front)
touchline_joined(front_fuzzed_test)

touchline_node_test(busy_league_test busy_league_test.mjs LABELS front)
touchline_node_test(shared_reads_test shared_reads_test.mjs LABELS front)
touchline_node_test(cluster_lists_test cluster_lists_test.mjs LABELS cluster)
touchline_node_test(entity_inspection_test entity_inspection_test.mjs LABELS front)
touchline_node_test(top_route_test top_route_test.mjs NEEDS bank LABELS cluster)
