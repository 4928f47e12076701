# nodes/cluster/: one node among others: replicas, the map, connections, operators.

# The Protobuf types of what a cluster keeps and says about itself are private to nodes/.
touchline_batch(hot nodes/cluster/cluster nodes/cluster/replica)
touchline_protos(node_protos nodes/cluster/cluster.proto nodes/cluster/replica.proto nodes/cluster/store_query.proto)
target_link_libraries(touchline_node_protos PUBLIC touchline_runtime_protos)

touchline_batch(warm . admin compatibility purge)
touchline_batch(warm health balance)
touchline_batch(hot replicas replicas/parts reads)
touchline_library(cluster HEADERS actor
  LINKS touchline_consensus touchline_security touchline_records touchline_views touchline_telemetry touchline_node_protos CAF::io CAF::openssl)
