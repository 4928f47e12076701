// The zones of a cluster's nodes, as far as its replicas need to know them.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace touchline::cluster {

/// Empty in a cluster that does not use zones.
struct zone_layout {
  /// By node, for the nodes that name a zone.
  std::map<uint32_t, std::string> zones;
  /// The zone whose nodes should lead; empty for no preference.
  std::string leader_zone;

  /// Empty for a node without a zone.
  std::string_view zone_of(uint32_t node) const {
    const auto at = zones.find(node);
    return at == zones.end() ? std::string_view{} : at->second;
  }

  /// A node without a zone is a zone of its own.
  bool share_zone(uint32_t one, uint32_t other) const {
    return one == other || (!zone_of(one).empty() && zone_of(one) == zone_of(other));
  }

  bool is_in_leader_zone(uint32_t node) const {
    return !leader_zone.empty() && zone_of(node) == leader_zone;
  }
};

} // namespace touchline::cluster
