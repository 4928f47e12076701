// Which partitions the loss of one zone would stop, and what to do about it. Pure.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

namespace touchline::cluster {

/// A zone that some partitions cannot do without.
struct zone_risk {
  std::string zone;
  std::vector<uint32_t> partitions;
  /// The risk and its remedy, in a sentence without its capital and full stop.
  std::string text;
};

/// Whether the replica of a partition on a node is running.
using replica_is_up = std::function<bool(uint32_t partition, uint32_t node)>;

/// By zone. `voters` has the nodes that vote in each partition now, which may not be those of the
/// map yet. Partitions that have already lost their quorum are left out.
std::vector<zone_risk> find_zone_risks(const ClusterMap& map,
                                       const std::map<uint32_t, std::vector<uint32_t>>& voters,
                                       const replica_is_up& is_up);

/// Why the `leader-zone` of a node has no effect, in the same form; empty if it has.
std::string leader_zone_problem(const ClusterMap& map, uint32_t node);

} // namespace touchline::cluster
