// The connections of a simulated node. This class stands in for sockets and their timeouts. Whom to
// reach through which relay is decided by `link_map`, from gossip, as on a real node.
#pragma once

#include "nodes/cluster/peers/link_map.hpp"
#include "nodes/simulation/simulated_network.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

namespace touchline::simulated {

/// Belongs to one start of one node.
class simulated_links {
public:
  /// Told when the connection to a node has ended, or a new one has begun.
  using listener = std::function<void(uint32_t node, bool is_lost)>;

  simulated_links(simulated_network& network, uint32_t self, uint32_t nodes, listener changed);

  /// Notices which connections work, and opens relayed ones.
  void tick(int64_t now_ms);

  cluster::link_map& map() noexcept { return map_; }

private:
  struct connection {
    /// 0 for a direct connection; nothing for none.
    std::optional<uint32_t> via;
    int64_t worked_ms = 0;
  };

  bool works(uint32_t one, uint32_t other) const;
  std::optional<uint32_t> working_route(uint32_t node) const;
  void watch(uint32_t node, int64_t now_ms);

  simulated_network& network_;
  uint32_t self_;
  std::vector<uint32_t> nodes_;
  listener changed_;
  cluster::link_map map_;
  /// By node.
  std::vector<connection> connections_;
};

} // namespace touchline::simulated
