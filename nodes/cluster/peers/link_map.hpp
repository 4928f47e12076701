// Which links of a process work, and which nodes it should reach through a third node. Nodes,
// clients and simulated nodes all decide with this class. Knows no actor and no clock.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <vector>

namespace touchline::cluster {

/// How long a relay must have been connected to a node before another node uses it. A node that
/// starts has this long to connect directly, which exceeds the default `reconnect-max`.
inline constexpr int64_t node_relay_wait_ms = 2'500;
/// The same for a client, which makes its connections itself.
inline constexpr int64_t client_relay_wait_ms = 1'000;
/// The delay between the end of a connection and the first attempt to relay it. The node with the
/// lower id waits longer, so that the two ends rarely call each other at the same time.
inline constexpr int64_t relay_delay_ms = 100;
inline constexpr int64_t lower_relay_delay_ms = 500;
/// The time for an attempt doubles from the first to the second. Each uses the next relay.
inline constexpr int64_t min_relay_attempt_ms = 500;
inline constexpr int64_t max_relay_attempt_ms = 4'000;
/// How long a running node must lack a direct connection before its link counts as broken.
inline constexpr int64_t broken_link_ms = 3'000;

/// A node, and the node through which it is reached or called; 0 for none.
struct relayed_node {
  uint32_t node = 0;
  uint32_t via = 0;

  bool operator==(const relayed_node&) const = default;
};

/// The links of one process. Times are of a steady clock.
class link_map {
public:
  /// `self` is 0 for a client.
  explicit link_map(uint32_t self) : self_{self} {}

  /// The connection to a node is now a direct one, or goes through `via`.
  void connected(uint32_t node, uint32_t via);
  void lost(uint32_t node, int64_t now_ms);

  /// Takes the gossip of a connected node.
  void hear(uint32_t node, const News& news, int64_t now_ms);
  void introduce(News& news) const;

  /// Returns the relayed connections to open now. Each replaces an earlier attempt for its node.
  /// `nodes` are all that this process should be connected to, and may include itself.
  std::vector<relayed_node> look(std::span<const uint32_t> nodes, int64_t now_ms);

  /// The nodes that are known to be running, but whose link is broken.
  std::vector<relayed_node> broken(int64_t now_ms) const;

  /// Whether a node, which may be this one, is known to be at one end of a broken link.
  bool has_broken_link(uint32_t node, int64_t now_ms) const;

  bool is_direct(uint32_t node) const;
  /// Whether this node can open a relayed connection to that one for somebody else.
  bool can_relay_to(uint32_t node) const;
  /// 0 unless the connection is relayed.
  uint32_t relay_of(uint32_t node) const;

private:
  struct connection {
    uint32_t via = 0;
    bool accepts_relays = false;
    bool has_broken_link = false;
    /// The nodes to which it can relay, and since when.
    std::map<uint32_t, int64_t> relayable = {};
    /// All nodes that it is connected to.
    std::set<uint32_t> reached = {};
  };

  struct attempts {
    int64_t next_ms = 0;
    uint32_t count = 0;
  };

  bool is_running(uint32_t node) const;
  std::optional<uint32_t> next_relay(uint32_t node, int64_t now_ms);

  uint32_t self_;
  std::map<uint32_t, connection> connections_;
  std::map<uint32_t, attempts> attempts_;
  /// Since when running nodes have had no direct connection.
  std::map<uint32_t, int64_t> unlinked_ms_;
  /// Whether the last `look` found a broken link.
  bool has_broken_ = false;
};

/// Reports that the link between two running nodes is broken. `via` relays it, unless it is 0.
Trouble broken_link(uint32_t node, uint32_t other, uint32_t via);

} // namespace touchline::cluster
