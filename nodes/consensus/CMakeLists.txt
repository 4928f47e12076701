# nodes/consensus/: agreement on a log. A library of its own, which knows neither actors nor disk; only it knows C-Raft.
touchline_library(consensus HEADERS standard
  LINKS tl::expected)
target_link_libraries(touchline_consensus PRIVATE touchline_raft)
