// node_actor: tells its replicas where they belong, and which nodes a pin must yield on.
#include "nodes/cluster/membership/node_actor.hpp"

#include "nodes/cluster/membership/leader_pins.hpp"

#include <algorithm>
#include <utility>

namespace touchline::cluster {

place_replicas node_actor::placement_of(uint32_t partition) const {
  place_replicas out{servers_of(map_, partition), zones_in_use(map_)};
  if (const auto node = pinned_node(map_, partition); node != 0)
    out.pin = {node, pin_obstacles_};
  return out;
}

pin_obstacles node_actor::find_pin_obstacles() const {
  pin_obstacles out;
  if (std::ranges::none_of(map_.placement(), [](const Placement& x) { return x.pinned() != 0; }))
    return out;
  const auto& peers = *environment_->peers;
  for (const auto& node : map_.node()) {
    const auto id = node.id();
    if (!node.hosts())
      out[id] = PIN_FRONT_ONLY;
    else if (node.state() != ACTIVE)
      out[id] = PIN_DRAINING;
    else if (links_.has_broken_link(id, now_ms()))
      out[id] = PIN_BROKEN_LINK;
    else if (id != environment_->self.id() && !peers.at(id))
      out[id] = PIN_UNREACHABLE;
    else if (peers.leaving(id))
      out[id] = PIN_LEAVING;
  }
  return out;
}

void node_actor::watch_pins() {
  auto found = find_pin_obstacles();
  if (found == pin_obstacles_)
    return;
  pin_obstacles_ = std::move(found);
  for (const auto& [partition, replica] : environment_->replicas->all())
    if (pinned_node(map_, partition) != 0)
      send(replica, placement_of(partition));
}

} // namespace touchline::cluster
