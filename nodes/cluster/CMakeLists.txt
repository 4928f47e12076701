# nodes/cluster/: one node among others: replicas, the map, connections, operators.

# The Protobuf types of what a cluster keeps and says about itself are private to nodes/.
touchline_protos(node_protos nodes/cluster cluster replica store_query)
target_link_libraries(touchline_node_protos PUBLIC touchline_catalogue)

touchline_room(cluster HEADERS actor OPTIMIZED some
  SOURCES
    client_actor.cpp
    cluster_map.cpp
    cluster_node.cpp
    connection_watch.cpp
    connector.cpp
    content_marks.cpp
    content_transfer.cpp
    credential_issuer.cpp
    directory_life.cpp
    directory_watch.cpp
    disk_watch.cpp
    failed_reply.cpp
    founded_directory.cpp
    known_peers.cpp
    lag_watch.cpp
    log_conflicts.cpp
    log_extent.cpp
    log_histories.cpp
    log_reach.cpp
    member_steps.cpp
    network.cpp
    node_actor.cpp
    node_inspection.cpp
    node_metrics.cpp
    node_watch.cpp
    operator_desk.cpp
    operator_gate.cpp
    operator_questions.cpp
    passed_commands.cpp
    peer_actor.cpp
    peer_outbox.cpp
    program_rights.cpp
    program_view.cpp
    query_answer.cpp
    replica_actor.cpp
    replica_state.cpp
    replicated_log.cpp
    sending_window.cpp
    shown_certificate.cpp
    split_watch.cpp
    stall_watch.cpp
    store_query.cpp
    store_reader.cpp
    stored_content.cpp
    tls_sessions.cpp
    troubles.cpp
    wire_origin.cpp
    far_ends.cpp
  LINKS touchline_consensus touchline_security touchline_forecasts touchline_node_protos CAF::io CAF::openssl)
