# The parts of a cluster node. Tests of whole clusters under faults are in tests/system/cluster.
touchline_tests(nodes_tests BATCH 8
  TESTS cluster_map_test content_marks_test content_transfer_test directory_life_test embedded_node_test log_conflicts_test
    log_extent_test member_steps_test operator_questions_test peer_actor_test peer_outbox_test proposal_rounds_test reading_check_test
    replica_state_test schema_test troubles_test wire_test log_follower_test stream_replay_test apply_schedule_test
    record_digests_test link_map_test background_thread_test replica_writing_test replica_upkeep_test
  SOURCES ../consensus/simulated_disk.cpp
  LINKS touchline_installed_league
  NEEDS touchline
  TIMEOUT 600)
# Tells Boost.Test how to print, which cannot be said within a namespace.
touchline_test(remote_store_test SOURCES remote_store_test.cpp LINKS touchline_installed_league)

add_subdirectory(membership)
add_subdirectory(reads)
