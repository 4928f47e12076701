// The network as a replica sees it.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/consensus/types.hpp"

#include <cstdint>

namespace touchline::cluster {

/// How a replica reaches the other members of its group. Thread safe.
class replica_network {
public:
  replica_network() = default;
  replica_network(const replica_network&) = delete;
  replica_network& operator=(const replica_network&) = delete;
  virtual ~replica_network() = default;

  /// Sends, or loses.
  virtual void send(uint32_t partition, consensus::outgoing message) = 0;

  /// Asks the leader `from` for a piece of content. The answer, if any, comes as `content_arrived`.
  virtual void ask_content(uint32_t partition, consensus::server_id from, ContentQuery query) = 0;

  /// Whether the node seems to be there.
  virtual bool connected(uint32_t node) const = 0;
};

} // namespace touchline::cluster
