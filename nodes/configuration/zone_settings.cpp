#include "nodes/configuration/zone_settings.hpp"

#include "messages/runtime/text.hpp"
#include "nodes/configuration/nearest_name.hpp"
#include "text/counted.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace touchline::nodes {

namespace {

/// The number of nodes that hold partitions, by zone. Those without a zone are under "".
using zone_sizes = std::map<std::string, size_t>;

void check_leader_zone(settings_section& from, const std::string& zone, const zone_sizes& sizes,
                       bool may_be_partial) {
  if (zone.empty() || sizes.contains(zone))
    return;
  std::set<std::string> names;
  for (const auto& [name, size] : sizes)
    if (!name.empty())
      names.insert(name);
  const auto nearest = nearest_name(zone, names);
  const auto text = "is \"" + zone
                    + "\", but this file has no node with the role \"data\" in that zone; "
                    + (nearest ? "the closest match is \"" + *nearest + '"'
                               : "set a node's zone to it, or remove leader-zone");
  if (may_be_partial)
    from.warn("leader-zone", text);
  else
    from.refuse("leader-zone", text);
}

/// Any zone can be lost if the replicas fit with less than half of them in each.
void check_spread(settings_section& from, size_t replicas, const zone_sizes& sizes) {
  const auto minority = (replicas - 1) / 2;
  if (minority == 0) {
    from.warn("replicas", "is " + std::to_string(replicas)
                            + ", so the loss of one zone would stop partitions; use 3 or more");
    return;
  }
  size_t room = 0;
  for (const auto& [zone, size] : sizes)
    room += zone.empty() ? size : std::min(size, minority);
  if (room < replicas)
    from.warn("nodes", "cannot hold " + counted(replicas, "replica") + " with at most "
                         + std::to_string(minority)
                         + " in each zone, so the loss of one zone would stop partitions; add a "
                           "node in a new zone");
}

} // namespace

std::string read_zone(settings_section& from, const std::string& key) {
  auto zone = from.text_or(key, {});
  if (zone.empty() || !check_key("it", zone))
    return zone;
  from.refuse(key, "must be 1 to 64 lower-case letters, digits, hyphens or dots, not \""
                     + excerpt(zone) + '"');
  return {};
}

void check_zones(settings_section& from, const zone_layout& cluster, bool may_be_partial) {
  auto sections = from.sections("nodes");
  if (cluster.nodes.empty()
      || std::ranges::any_of(sections, [](const auto& x) { return x.refused("zone"); }))
    return;
  zone_sizes sizes;
  for (const auto& node : cluster.nodes)
    if (node.hosts_partitions)
      ++sizes[node.zone];
  check_leader_zone(from, cluster.leader_zone, sizes, may_be_partial);
  if (may_be_partial || sizes.size() == sizes.count(""))
    return;
  for (size_t i = 0; i < cluster.nodes.size(); ++i)
    if (cluster.nodes[i].hosts_partitions && cluster.nodes[i].zone.empty())
      sections[i].warn("zone", "is missing, although other nodes have one, so this node counts as "
                               "a zone of its own");
  check_spread(from, cluster.replicas, sizes);
}

} // namespace touchline::nodes
