#include "nodes/cluster/health/zone_risks.hpp"

#include "nodes/cluster/health/troubles.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/zone_placement.hpp"
#include "text/counted.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <set>

namespace touchline::cluster {

namespace {

/// The fewest replicas, and zones, of which one can be lost.
constexpr uint32_t smallest_safe_number = 3;

bool has_majority(const auto& nodes, const auto& is_counted) {
  return 2 * std::ranges::count_if(nodes, is_counted) > std::ssize(nodes);
}

/// A node without a zone counts as one.
size_t count_active_zones(const ClusterMap& map) {
  std::set<std::string> named;
  size_t unnamed = 0;
  for (const auto& node : map.node()) {
    if (!node.hosts() || node.state() != ACTIVE)
      continue;
    if (node.zone().empty())
      ++unnamed;
    else
      named.insert(node.zone());
  }
  return named.size() + unnamed;
}

std::string zone_remedy(const ClusterMap& map, const zone_layout& layout, const zone_risk& risk,
                        const replica_is_up& is_up) {
  if (map.replicas() < smallest_safe_number)
    return "each partition has only " + counted(map.replicas(), "replica")
           + ", so restore a backup into a new cluster with three or more";
  if (!can_use_zones(map))
    return "run \"" + program_name() + " upgrade finish\" to spread the replicas over the zones";
  const auto is_outside = [&](uint32_t node) { return layout.zone_of(node) != risk.zone; };
  std::set<uint32_t> down;
  for (const auto partition : risk.partitions) {
    const auto& planned = map.placement(static_cast<int>(partition)).node();
    if (!has_majority(planned, is_outside))
      return count_active_zones(map) < smallest_safe_number
               ? "add nodes so that at least three zones have an active node"
               : "add a node in a new zone";
    for (const auto node : planned)
      if (!is_up(partition, node))
        down.insert(node);
  }
  if (down.empty())
    return "wait until their replicas have moved";
  return "bring back or remove " + enumerate("node", {down.begin(), down.end()});
}

} // namespace

std::vector<zone_risk> find_zone_risks(const ClusterMap& map,
                                       const std::map<uint32_t, std::vector<uint32_t>>& voters,
                                       const replica_is_up& is_up) {
  const auto layout = declared_zones(map);
  std::set<std::string> zones;
  for (const auto& [node, zone] : layout.zones)
    zones.insert(zone);
  std::vector<zone_risk> out;
  for (const auto& zone : zones) {
    zone_risk risk{zone, {}, {}};
    for (const auto& [partition, nodes] : voters) {
      const auto runs = std::bind_front(std::cref(is_up), partition);
      const auto survives = [&](uint32_t id) { return runs(id) && layout.zone_of(id) != zone; };
      if (partition < static_cast<uint32_t>(map.placement_size()) && has_majority(nodes, runs)
          && !has_majority(nodes, survives))
        risk.partitions.push_back(partition);
    }
    if (risk.partitions.empty())
      continue;
    const auto is_all = std::ssize(risk.partitions) == map.placement_size();
    risk.text.append("the loss of zone ")
      .append(zone)
      .append(" would stop ")
      .append(is_all ? "all partitions" : enumerate("partition", risk.partitions))
      .append("; ")
      .append(zone_remedy(map, layout, risk, is_up));
    out.push_back(std::move(risk));
  }
  return out;
}

std::string leader_zone_problem(const ClusterMap& map, uint32_t node) {
  const auto* own = find_node(map, node);
  if (!own || !own->hosts() || !can_use_zones(map))
    return {};
  const auto setting = [](const std::string& zone) {
    return zone.empty() ? "no leader-zone" : "leader-zone \"" + zone + '"';
  };
  const auto& zone = map.leader_zone();
  if (own->leader_zone() != zone)
    return "node " + std::to_string(node) + " has " + setting(own->leader_zone())
           + ", but the cluster keeps " + setting(zone)
           + " until all nodes agree; give them the same setting and restart them";
  const auto can_lead
    = [&zone](const Node& x) { return x.hosts() && x.state() == ACTIVE && x.zone() == zone; };
  if (zone.empty() || std::ranges::any_of(map.node(), can_lead))
    return {};
  return "the leader zone " + zone + " has no active node; add one, or change leader-zone";
}

} // namespace touchline::cluster
