# nodes/consensus/: agreement on a log. A library of its own, which knows neither actors nor disk; only it knows C-Raft.
touchline_library(consensus HEADERS standard
  LINKS tl::expected)
target_link_libraries(touchline_consensus PRIVATE touchline_raft)
# For touchline/retry_policy.hpp, which needs no library.
target_include_directories(touchline_consensus PRIVATE ${PROJECT_SOURCE_DIR}/include)
