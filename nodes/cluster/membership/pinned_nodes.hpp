// Reads the pins in a cluster map. leader_pins.hpp sets them.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <algorithm>
#include <cstdint>
#include <utility>

namespace touchline::cluster {

/// The node that a partition is pinned to, even while the pin yields; 0 for none.
inline uint32_t pinned_node(const ClusterMap& map, uint32_t partition) {
  return std::cmp_less(partition, map.placement_size())
           ? map.placement(static_cast<int>(partition)).pinned()
           : 0;
}

/// The node that must hold a replica and come first in `placement`. 0 if there is no pin, or its
/// node is draining or holds no partitions.
inline uint32_t pinned_leader(const ClusterMap& map, const Placement& placement) {
  const auto node = std::ranges::find(map.node(), placement.pinned(), &Node::id);
  return node != map.node().end() && node->hosts() && node->state() == ACTIVE ? node->id() : 0;
}

} // namespace touchline::cluster
