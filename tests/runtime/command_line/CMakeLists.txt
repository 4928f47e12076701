# The program's commands, run as a user would run them.
touchline_tests(program_tests
  TESTS dead_letter_command_test event_export_test flows_command_test launcher_test refusal_test service_notice_test stored_flows_test
  APART refusal_full_disk_test
  LINKS touchline_installed_league touchline_real_cluster
  NEEDS touchline
  TIMEOUT 600)
set_tests_properties(event_export_test PROPERTIES LABELS cluster)

touchline_tests(launched_cluster_tests TESTS launched_cluster_test APART launched_cluster_owner_test LINKS touchline_configuration)
touchline_node_test(found_cluster_test found_cluster_test.mjs LABELS cluster)

touchline_test(other_program_test SOURCES other_application_test.cpp LINKS nlohmann_json::nlohmann_json)
add_dependencies(other_program_test bank)
