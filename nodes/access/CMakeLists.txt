# nodes/access/: the way from a program to a league, in this process or in a cluster elsewhere.
touchline_room(access HEADERS actor OPTIMIZED little
  SOURCES
    beside_access.cpp
    cluster_questions.cpp
    common_options.cpp
    connect_access.cpp
    embedded_access.cpp
    embedded_node.cpp
    league_event.cpp
    league_session.cpp
    local_cluster.cpp
    membership_report.cpp
    open_access.cpp
    operator_report.cpp
    read_ahead.cpp
    remote_store.cpp
  LINKS touchline_cluster)
