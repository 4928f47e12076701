# One test per concept of nodes/.
touchline_tests(nodes_tests
  TESTS audit_test authentication_test cluster_configuration_test cluster_map_test configuration_test content_marks_test content_transfer_test
    credential_issuer_test directory_life_test embedded_node_test forecast_queue_test host_port_test
    launcher_test log_conflicts_test log_extent_test log_settings_test member_steps_test minute_book_test operator_questions_test peer_actor_test peer_outbox_test program_rights_test pyramid_configuration_test pyramid_model_test
    stored_flows_test table_format_test troubles_test wire_test proposal_rounds_test replica_state_test
  LINKS touchline_installed_league
  NEEDS touchline
  TIMEOUT 600)
# Tells Boost.Test how to print, which cannot be said within a namespace.
touchline_test(remote_store_test SOURCES remote_store_test.cpp LINKS touchline_installed_league)
touchline_test(season_importer_test SOURCES season_importer_test.cpp LINKS touchline_installed_league)
touchline_test(layers_test SOURCES layers_test.cpp)
touchline_test(reading_check_test SOURCES reading_check_test.cpp LINKS touchline_installed_league)
touchline_test(service_notice_test SOURCES service_notice_test.cpp)
add_dependencies(service_notice_test touchline)
touchline_test(other_program_test SOURCES other_application_test.cpp LINKS nlohmann_json::nlohmann_json)
add_dependencies(other_program_test bank)

# The real program, run as a user would. Some of these tests make the data directories that it is run on, and look at the files
# that it made.
touchline_tests(program_tests
  TESTS account_test certificates_test config_check_test dead_letter_command_test event_export_test flows_command_test
    refusal_test replay_test season_tasks_test simulated_pyramid_test stored_data_test
  APART refusal_full_disk_test
  LINKS touchline_installed_league touchline_real_cluster
  NEEDS touchline
  TIMEOUT 600)
set_tests_properties(event_export_test stored_data_test PROPERTIES LABELS cluster)

include(links_alone.cmake)
