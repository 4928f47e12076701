# Consensus: the core alone, and whole groups of it in a simulation.
touchline_test(raft_simulation_test
  SOURCES raft_simulation_test.cpp simulated_disk.cpp simulation.cpp
  LINKS touchline_consensus)
touchline_test(consensus_test
  SOURCES filters_test.cpp core_test.cpp encoding_test.cpp log_history_test.cpp snapshot_offers_test.cpp member_flow_test.cpp
    simulated_disk.cpp
  LINKS touchline_consensus)
touchline_joined(raft_simulation_test consensus_test)
