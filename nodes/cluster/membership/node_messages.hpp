// What the actor of a node is told within its process.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/type_id.hpp>

#include <cstdint>

namespace touchline::cluster {

struct node_tick {};

/// From a replica that was told to dissolve: nothing of it is left.
struct replica_dissolved {
  uint32_t partition = 0;
};

/// To the node: hand over everything that it leads. Answered with the number of partitions that it
/// still leads.
struct drain_leadership {};

/// To the node, within its process. Answered with `ClusterMap`; its version is 0 while it has none.
struct map_query {};

} // namespace touchline::cluster

CAF_BEGIN_TYPE_ID_BLOCK(touchline_node, first_custom_type_id + 360)
  CAF_ADD_TYPE_ID(touchline_node, (touchline::cluster::node_tick))
  CAF_ADD_TYPE_ID(touchline_node, (touchline::cluster::replica_dissolved))
  CAF_ADD_TYPE_ID(touchline_node, (touchline::cluster::drain_leadership))
  CAF_ADD_TYPE_ID(touchline_node, (touchline::cluster::map_query))
  CAF_ADD_TYPE_ID(touchline_node, (touchline::cluster::ClusterMap))
CAF_END_TYPE_ID_BLOCK(touchline_node)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::node_tick)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::replica_dissolved)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::drain_leadership)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::map_query)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::ClusterMap)
