# The front, through real sockets.
add_library(touchline_http_client STATIC http_client.cpp)
target_include_directories(touchline_http_client PUBLIC ${PROJECT_SOURCE_DIR})
touchline_only_tests(touchline_http_client)
target_link_libraries(touchline_http_client PRIVATE touchline_warnings)

touchline_tests(front_tests
  TESTS async_client_test front_accounts_test front_breaker_test front_clients_test front_events_test front_metrics_test front_page_test
    front_requests_test front_routes_test front_rules_test http_server_test
  APART front_promtool_test
  LINKS touchline_installed_league touchline_http_client
  LABELS front)

# What must not become slower as a server grows.
touchline_tests(front_scale_tests
  TESTS flow_index_test front_listeners_test front_queues_test league_export_test
  LINKS touchline_installed_league touchline_http_client
  NEEDS touchline
  LABELS front)

# An application other than the league, which needs a process of its own.
touchline_catalogue(locker_messages locker.proto)
touchline_test(front_any_application_test SOURCES any_application_test.cpp
  LINKS locker_messages touchline_front touchline_http_client LABELS front)

# With the seeds of the fuzz target.
touchline_test(front_fuzzed_test SOURCES front_fuzzed_test.cpp ${PROJECT_SOURCE_DIR}/tests/system/fuzz/request_target.cpp
  LINKS touchline_installed_league touchline_http_client touchline_fuzz_parts LABELS front)
touchline_joined(front_fuzzed_test)

# The real program in real clusters, behind what operators put before it.
add_library(touchline_served_cluster STATIC served_cluster.cpp)
touchline_only_tests(touchline_served_cluster)
target_compile_definitions(touchline_served_cluster PRIVATE
  TOUCHLINE_SOURCE_DIR="${PROJECT_SOURCE_DIR}" TOUCHLINE_BINARY_DIR="${CMAKE_BINARY_DIR}" BOOST_TEST_DYN_LINK=)
target_link_libraries(touchline_served_cluster PUBLIC touchline_real_cluster touchline_http_client
  PRIVATE touchline_warnings Boost::unit_test_framework)

touchline_tests(front_program_tests
  TESTS front_cluster_test front_forecast_test front_haproxy_test front_mishaps_test front_prometheus_test front_split_test front_terminal_test front_traces_test
  SOURCES ${CMAKE_CURRENT_SOURCE_DIR}/../shell/pseudo_terminal.cpp
  APART front_frozen_disk_test
  LINKS touchline_served_cluster touchline_installed_league
  NEEDS touchline
  LABELS cluster
  TIMEOUT 600)
