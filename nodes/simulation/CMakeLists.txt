# nodes/simulation/: whole clusters in one process, with a network, disks and a time that are simulated.
touchline_room(simulation HEADERS actor OPTIMIZED little
  SOURCES
    cluster_checks.cpp
    image_rollback.cpp
    league_workload.cpp
    misfortune.cpp
    node_guard.cpp
    simulated_cluster.cpp
    simulated_network.cpp
    simulated_node.cpp
    simulation_run.cpp
  LINKS touchline_cluster)
