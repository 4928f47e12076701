# nodes/simulation/: whole clusters in one process, with a network, disks and a time that are simulated.
touchline_library(simulation HEADERS actor OPTIMIZED little
  LINKS touchline_cluster)
