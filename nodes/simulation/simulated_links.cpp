#include "nodes/simulation/simulated_links.hpp"

#include "nodes/cluster/peers/connection_watch.hpp"

#include <array>
#include <numeric>
#include <utility>

namespace touchline::simulated {

namespace {

/// From the caller through the relay to the callee, and back.
using handshake_path = std::array<uint32_t, 5>;

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
void shake_hands(simulated_network& network, const handshake_path& path, size_t hop) {
  if (hop + 1 == path.size())
    return network.set_relay(path[0], path[2], path[1]);
  network.send(path.at(hop), path.at(hop + 1), hop,
               [&network, path, hop] { shake_hands(network, path, hop + 1); });
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

} // namespace

simulated_links::simulated_links(simulated_network& network, uint32_t self, uint32_t nodes,
                                 listener changed)
  : network_{network},
    self_{self},
    nodes_(nodes),
    changed_{std::move(changed)},
    map_{self},
    connections_(nodes + 1) {
  std::iota(nodes_.begin(), nodes_.end(), 1U);
}

void simulated_links::tick(int64_t now_ms) {
  for (const auto node : nodes_)
    if (node != self_)
      watch(node, now_ms);
  for (const auto [node, via] : map_.look(nodes_, now_ms))
    shake_hands(network_, {self_, via, node, via, self_}, 0);
}

/// A connection needs both directions.
bool simulated_links::works(uint32_t one, uint32_t other) const {
  return network_.is_up(one) && network_.is_up(other) && !network_.is_cut(one, other)
         && !network_.is_cut(other, one);
}

std::optional<uint32_t> simulated_links::working_route(uint32_t node) const {
  if (works(self_, node))
    return 0;
  if (const auto via = network_.relay_of(self_, node);
      via != 0 && works(self_, via) && works(via, node))
    return via;
  return std::nullopt;
}

void simulated_links::watch(uint32_t node, int64_t now_ms) {
  auto& known = connections_[node];
  if (const auto via = working_route(node)) {
    known.worked_ms = now_ms;
    network_.set_relay(self_, node, *via);
    if (std::exchange(known.via, via) == via)
      return;
    map_.connected(node, *via);
    changed_(node, false);
  } else if (now_ms - known.worked_ms > cluster::watch_options{}.silence_ms) {
    network_.set_relay(self_, node, 0);
    if (!std::exchange(known.via, std::nullopt))
      return;
    map_.lost(node, now_ms);
    changed_(node, true);
  }
}

} // namespace touchline::simulated
