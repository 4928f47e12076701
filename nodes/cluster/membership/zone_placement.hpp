// Where replicas belong in a cluster whose nodes name zones (ADR 78). Pure.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/replicas/zone_layout.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace touchline::cluster {

/// The zones of the nodes that hold partitions, whether or not the cluster uses them yet.
zone_layout declared_zones(const ClusterMap& map);

/// The leader zone that all nodes with partitions name. While they disagree, the map keeps the one
/// that it has.
std::string agreed_leader_zone(const ClusterMap& map);

/// For each partition, the `wanted` nodes that should hold it. In order of priority: draining nodes
/// hold as little as possible, a partition is spread evenly over the zones, a pinned partition has
/// a replica on its node, the leader zone gets as many replicas as that allows, the nodes hold
/// equal numbers of replicas, and as few replicas as possible move.
std::vector<std::vector<uint32_t>> spread_over_zones(const ClusterMap& map, size_t wanted);

} // namespace touchline::cluster
