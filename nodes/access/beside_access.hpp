// How a node's own gateway and background jobs connect to its cluster.
#pragma once

#include "nodes/access/connect_access.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace touchline::nodes {

class cluster_node;

/// Connects with a node's rights: to `node` first and then to the others. `id` is its id in
/// `config`, or 0 for a single server, which is reached through its local socket. The audit log
/// calls the user ROLE-of-node-ID. `stop` ends all waits; see league_access::stop_waiting_when.
tl::expected<std::unique_ptr<cluster_access>, refusal> connect_beside(const cluster_node& node,
                                                                      const configuration& config,
                                                                      std::uint32_t id,
                                                                      const std::string& role,
                                                                      std::function<bool()> stop);

} // namespace touchline::nodes
