// Cluster maps with zones, written as one letter for each node.
#pragma once

#include "messages/runtime/revision.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"

#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::testing {

/// A node of the current version. The zone '-' stands for none.
inline cluster::Node zoned_node(uint32_t id, char zone, const std::string& leader_zone = {}) {
  cluster::Node x;
  x.set_id(id);
  x.set_incarnation(1);
  x.set_host("node" + std::to_string(id));
  x.set_hosts(true);
  x.set_version(version_of_revision(current_revision()));
  x.set_zone(zone == '-' ? std::string{} : std::string(1, zone));
  x.set_leader_zone(leader_zone);
  return x;
}

inline cluster::ClusterMap joined(const cluster::ClusterMap& map, const cluster::Node& node) {
  return cluster::with_node(map, node, false).value();
}

/// Nodes 1, 2 and so on have joined in turn: "aabb" has two nodes in each of two zones.
inline cluster::ClusterMap zoned_map(std::string_view zones, uint32_t replicas, uint32_t partitions,
                                     const std::string& leader_zone = {}) {
  auto map = cluster::newborn_map("trial", replicas, partitions,
                                  zoned_node(1, zones.front(), leader_zone), "key");
  for (uint32_t i = 1; i < zones.size(); ++i)
    map = joined(map, zoned_node(i + 1, zones[i], leader_zone));
  return map;
}

/// The map as it was if the change is refused.
inline cluster::ClusterMap after_change(const cluster::ClusterMap& map, uint32_t node,
                                        cluster::ChangeNode::Wish wish) {
  cluster::ChangeNode change;
  change.set_node(node);
  change.set_wish(wish);
  return cluster::with_wish(map, change, [](const cluster::Node&) { return false; }).value_or(map);
}

inline std::vector<uint32_t> holders(const cluster::ClusterMap& map, uint32_t partition) {
  const auto& nodes = map.placement(static_cast<int>(partition)).node();
  return {nodes.begin(), nodes.end()};
}

/// How many replicas each zone has, without the zones' names.
inline std::multiset<int> spread_of(const cluster::ClusterMap& map, uint32_t partition) {
  std::map<std::string, int> counts;
  for (const auto id : holders(map, partition)) {
    const auto& zone = find_node(map, id)->zone();
    ++counts[zone.empty() ? std::to_string(id) : zone];
  }
  std::multiset<int> out;
  for (const auto& [zone, count] : counts)
    out.insert(count);
  return out;
}

} // namespace touchline::testing
