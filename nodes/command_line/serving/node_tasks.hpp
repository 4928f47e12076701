// Starts all background jobs of a server. Every command that serves uses this, so that a single
// server and a node of a cluster run the same jobs in the same way.
#pragma once

#include "nodes/backup/backup_configuration.hpp"
#include "nodes/configuration/configuration.hpp"

#include <cstdint>
#include <memory>
#include <optional>

namespace touchline::nodes {

class cluster_node;

/// The application's and the runtime's jobs. They run until it is destroyed.
class node_tasks {
public:
  /// `node` and `config` must outlive it. `id` is the node's id in `config`, or 0 for a single
  /// server, which must have been started with its local socket.
  node_tasks(cluster_node& node, const configuration& config, uint32_t id,
             const std::optional<backup_configuration>& backups);
  node_tasks(const node_tasks&) = delete;
  node_tasks& operator=(const node_tasks&) = delete;
  ~node_tasks();

private:
  struct running;
  std::unique_ptr<running> running_;
};

} // namespace touchline::nodes
