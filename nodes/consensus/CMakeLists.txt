# nodes/consensus/: agreement on a log. A library of its own, which knows neither actors nor disk; only it knows C-Raft.
touchline_room(consensus HEADERS standard OPTIMIZED most
  SOURCES
    core.cpp
    effects.cpp
    entry_log.cpp
    filters.cpp
    implementation.cpp
    log_history.cpp
    membership_encoding.cpp
    membership_history.cpp
    message.cpp
    pending_writes.cpp
  LINKS tl::expected)
target_link_libraries(touchline_consensus PRIVATE touchline_raft)
