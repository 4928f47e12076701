touchline_tests(shell_tests
  PREFIX shell_
  TESTS command_test completion_test flow_drawing_test history_file_test message_fields_test supervisor_text_test text_table_test top_ranking_test words_test
  LINKS touchline_installed_league)

# The real program against a real cluster, on a pseudo-terminal too.
touchline_tests(shell_program_tests
  PREFIX shell_
  TESTS failure_test script_test terminal_test top_test
  SOURCES ${PROJECT_SOURCE_DIR}/tests/support/pseudo_terminal.cpp
  LINKS touchline_installed_league touchline_real_cluster
  NEEDS touchline
  LABELS cluster
  TIMEOUT 600)

# An application other than the league, which needs a process of its own.
touchline_catalogue(typed_messages typed.proto)
touchline_test(shell_any_application_test SOURCES any_application_test.cpp LINKS typed_messages touchline_shell)

add_subdirectory(trips)
