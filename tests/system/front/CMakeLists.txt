# The program's HTTP gateway in real clusters, and with HAProxy, Prometheus and a trace collector.
touchline_tests(front_program_tests
  TESTS front_cluster_test front_forecast_test front_haproxy_test front_mishaps_test front_prometheus_test front_split_test front_terminal_test front_traces_test
  SOURCES ${PROJECT_SOURCE_DIR}/tests/support/pseudo_terminal.cpp
  APART front_frozen_disk_test
  LINKS touchline_served_cluster touchline_installed_league
  NEEDS touchline
  LABELS cluster
  TIMEOUT 600)
