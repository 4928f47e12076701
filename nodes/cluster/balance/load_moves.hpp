// Reads and explains the moves by load that a cluster map records. load_planner.hpp makes them.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <string>

namespace touchline::cluster {

/// The move that has given a partition its placement; null if it is placed by count or by a pin.
const LoadMove* load_move_of(const ClusterMap& map, uint32_t partition);

bool has_load_moves(const ClusterMap& map);

/// What has moved, as a clause: "the leader of partition 3 moved from node 1 to node 2".
std::string move_text(uint32_t partition, const LoadMove& move);

/// Why it has moved, as a clause that names the loads.
std::string reason_text(const LoadMove& move);

} // namespace touchline::cluster
