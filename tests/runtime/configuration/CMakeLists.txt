# Settings, and the command that checks them.
touchline_tests(configuration_tests
  TESTS cluster_configuration_test config_check_test configuration_test host_port_test log_settings_test
  LINKS touchline_installed_league touchline_real_cluster
  NEEDS touchline
  TIMEOUT 600)

touchline_node_test(environment_test environment_test.mjs)
