// Nodes that are named by a pattern instead of a list, like the pods of a StatefulSet.
#pragma once

#include <cstdint>
#include <string>

namespace touchline::nodes {

/// The section `cluster.peers`.
struct peer_pattern {
  /// Contains {id}, or {ordinal}, which is one less.
  std::string host;
  uint16_t port = 7401;
  /// Nodes 1 to `count` form the cluster.
  uint32_t count = 1;
  /// The node that this machine runs; 0 if it runs none.
  uint32_t own_id = 0;

  /// Also for nodes above `count`, which may have been added since this process started.
  std::string host_of(uint32_t id) const;

  /// The node with this name, such as "node-2"; 0 for none.
  static uint32_t id_of_name(const std::string& name);

  /// The node whose host begins with this machine's host name; 0 for none.
  uint32_t id_of_this_machine() const;
};

} // namespace touchline::nodes
