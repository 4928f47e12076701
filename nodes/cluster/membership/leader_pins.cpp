#include "nodes/cluster/membership/leader_pins.hpp"

#include "messages/runtime/revision.hpp"
#include "nodes/cluster/balance/load_moves.hpp"
#include "nodes/cluster/membership/cluster_map.hpp"
#include "nodes/cluster/membership/map_revisions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

/// The first runtime revision whose controllers and replicas respect pins.
constexpr uint32_t runtime_revision_of_pins = 5;

std::optional<refusal> check_pinned_node(const ClusterMap& map, uint32_t id,
                                         const std::function<bool(const Node&)>& is_reachable) {
  if (auto unknown = check_known_node(map, id))
    return unknown;
  const auto* node = find_node(map, id);
  if (!node->hosts())
    return refusal{CONFLICT, fmt::format("Node {} has only the front role, so it cannot lead a "
                                         "partition. Choose another node.",
                                         id)};
  if (node->state() != ACTIVE)
    return refusal{
      CONFLICT, fmt::format("Node {} is draining. Undrain it first, or choose another node.", id)};
  if (!is_reachable(*node))
    return refusal{
      CONFLICT, fmt::format("Node {} is unreachable. Start it first, or choose another node.", id)};
  return std::nullopt;
}

/// Takes only this partition's replicas from a new placement, so that nothing else moves.
void place_only(ClusterMap& map, int partition) {
  auto placed = map;
  place(placed);
  *map.mutable_placement(partition) = placed.placement(partition);
}

void lead_from_pinned_node(ClusterMap& map, int partition) {
  auto& placement = *map.mutable_placement(partition);
  placement.clear_load_move();
  if (std::ranges::count(placement.node(), placement.pinned()) == 0)
    place_only(map, partition);
  auto& nodes = *placement.mutable_node();
  std::rotate(nodes.begin(), std::ranges::find(nodes, placement.pinned()), nodes.end());
}

} // namespace

bool has_choice_of_leaders(const ClusterMap& map) {
  return std::ranges::count_if(map.node(), &Node::hosts) > 1;
}

std::optional<refusal> check_pins_possible(const ClusterMap& map) {
  if (!has_choice_of_leaders(map))
    return refusal{CONFLICT, "A single server leads every partition, so there is nothing to pin. "
                             "Add another node first."};
  if (revisions_in_use(map).runtime < runtime_revision_of_pins)
    return needs_finished_upgrade("pins");
  return std::nullopt;
}

std::optional<refusal> check_partition(const ClusterMap& map, uint32_t partition) {
  if (std::cmp_less(partition, map.placement_size()))
    return std::nullopt;
  return refusal{NOT_FOUND, fmt::format("The cluster has {} partitions, numbered from 0.",
                                        map.placement_size())};
}

std::optional<refusal> check_known_node(const ClusterMap& map, uint32_t id) {
  if (find_node(map, id))
    return std::nullopt;
  return refusal{NOT_FOUND,
                 fmt::format("Node {} is not in the cluster. `nodes` lists the nodes.", id)};
}

tl::expected<ClusterMap, refusal> with_pin(ClusterMap map, const PinPartition& pin,
                                           const std::function<bool(const Node&)>& is_reachable) {
  auto refused = check_partition(map, pin.partition());
  if (!refused && pin.node() != 0)
    refused = check_pins_possible(map);
  if (!refused && pin.node() != 0)
    refused = check_pinned_node(map, pin.node(), is_reachable);
  if (refused)
    return tl::unexpected{std::move(*refused)};
  if (pinned_node(map, pin.partition()) == pin.node())
    return map;
  const auto partition = static_cast<int>(pin.partition());
  map.mutable_placement(partition)->set_pinned(pin.node());
  map.set_version(map.version() + 1);
  if (pin.node() != 0)
    lead_from_pinned_node(map, partition);
  else if (has_load_moves(map))
    place_only(map, partition);
  else
    place(map);
  return map;
}

} // namespace touchline::cluster
