// Pins: the leaders that operators have chosen, as data in the cluster map (ADR 135). Pure.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/membership/pinned_nodes.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <optional>

namespace touchline::cluster {

/// Whether more than one node holds partitions.
bool has_choice_of_leaders(const ClusterMap& map);

/// Why this cluster cannot pin anything: it has one node, or an unfinished upgrade.
std::optional<refusal> check_pins_possible(const ClusterMap& map);

/// NOT_FOUND if the cluster has no such partition.
std::optional<refusal> check_partition(const ClusterMap& map, uint32_t partition);

/// NOT_FOUND if the cluster has no such node.
std::optional<refusal> check_known_node(const ClusterMap& map, uint32_t id);

/// The map with a pin set or cancelled; unchanged if it was so before. Setting one changes no other
/// partition, and needs an active node that `is_reachable`.
tl::expected<ClusterMap, refusal> with_pin(ClusterMap map, const PinPartition& pin,
                                           const std::function<bool(const Node&)>& is_reachable);

} // namespace touchline::cluster
