#include "nodes/cluster/membership/zone_placement.hpp"

#include "nodes/cluster/membership/min_cost_flow.hpp"
#include "nodes/cluster/membership/pinned_nodes.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace touchline::cluster {

namespace {

// Each cost outweighs anything that those before it can add up to, at the limits of 256 partitions
// and 64 nodes.
constexpr int64_t move_cost = 1;
constexpr int64_t load_cost = int64_t{1} << 10;
constexpr int64_t outside_leader_zone_cost = int64_t{1} << 20;
constexpr int64_t unpinned_cost = int64_t{1} << 30;
constexpr int64_t shared_zone_cost = int64_t{1} << 40;
constexpr int64_t draining_cost = int64_t{1} << 50;

struct host_vertex {
  uint32_t node = 0;
  size_t vertex = 0;
};

struct zone_hosts {
  std::vector<host_vertex> hosts;
  bool can_lead = false;
};

/// Connects each node to the sink, and groups the nodes by zone.
std::vector<zone_hosts> add_hosts(const ClusterMap& map, min_cost_flow& flow) {
  const auto layout = declared_zones(map);
  const auto partitions = static_cast<size_t>(map.placement_size());
  std::map<uint32_t, bool> is_active;
  for (const auto& node : map.node())
    if (node.hosts())
      is_active[node.id()] = node.state() == ACTIVE;
  std::vector<zone_hosts> zones;
  for (const auto& entry : is_active) {
    const auto node = entry.first;
    const auto vertex = flow.add_vertex();
    flow.add_edge({vertex, min_cost_flow::sink, partitions, entry.second ? 0 : draining_cost,
                   entry.second ? load_cost : 0});
    const auto known = std::ranges::find_if(
      zones, [&](const zone_hosts& x) { return layout.share_zone(x.hosts.front().node, node); });
    auto& zone = known == zones.end() ? zones.emplace_back() : *known;
    zone.hosts.push_back({node, vertex});
    zone.can_lead = zone.can_lead || (entry.second && layout.is_in_leader_zone(node));
  }
  return zones;
}

/// An edge that carries a unit if the node should hold the partition.
struct replica_edge {
  size_t partition = 0;
  uint32_t node = 0;
  size_t edge = 0;
};

} // namespace

zone_layout declared_zones(const ClusterMap& map) {
  zone_layout out{{}, map.leader_zone()};
  for (const auto& node : map.node())
    if (node.hosts() && !node.zone().empty())
      out.zones[node.id()] = node.zone();
  return out;
}

std::string agreed_leader_zone(const ClusterMap& map) {
  std::set<std::string> named;
  for (const auto& node : map.node())
    if (node.hosts())
      named.insert(node.leader_zone());
  return named.size() == 1 ? *named.begin() : map.leader_zone();
}

/// Each replica is a unit that flows from its partition through a zone to a node.
std::vector<std::vector<uint32_t>> spread_over_zones(const ClusterMap& map, size_t wanted) {
  min_cost_flow flow;
  const auto zones = add_hosts(map, flow);
  std::vector<std::vector<uint32_t>> chosen;
  std::vector<replica_edge> replicas;
  for (const auto& current : map.placement()) {
    const auto partition = flow.add_vertex();
    const auto pinned = pinned_leader(map, current);
    for (const auto& zone : zones) {
      const auto vertex = flow.add_vertex();
      flow.add_edge({partition, vertex, zone.hosts.size(),
                     zone.can_lead ? 0 : outside_leader_zone_cost, shared_zone_cost});
      for (const auto& host : zone.hosts) {
        const auto stays = std::ranges::count(current.node(), host.node) > 0;
        const auto cost
          = (stays ? 0 : move_cost) + (pinned == 0 || pinned == host.node ? 0 : unpinned_cost);
        replicas.push_back(
          {chosen.size(), host.node, flow.add_edge({vertex, host.vertex, 1, cost})});
      }
    }
    for (size_t i = 0; i < wanted; ++i)
      flow.send_from(partition);
    chosen.emplace_back();
  }
  for (const auto& x : replicas)
    if (flow.is_used(x.edge))
      chosen[x.partition].push_back(x.node);
  return chosen;
}

} // namespace touchline::cluster
