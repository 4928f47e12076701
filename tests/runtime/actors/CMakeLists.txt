# The parts of the actor runtime, each on its own.
touchline_tests(actor_parts_tests
  TESTS command_check_test crash_file_test deadline_table_test deferred_callers_test event_loop_test message_sender_test
    operations_test outbox_test partition_commits_test partition_entities_test partition_jobs_test
    restart_policy_test retry_policy_test
  LINKS touchline_installed_league)

# Entities on a node.
touchline_tests(actors_tests BATCH 4
  TESTS archiving_test dead_letter_test deferred_answers_test flows_test identity_test read_cache_test revision_test runtime_test
  LINKS touchline_installed_league touchline_lmdb)

touchline_test(entity_deletion_test SOURCES entity_deletion_test.cpp LINKS kit_messages touchline_testing)
