// A node within the process of a command: a cluster of one that nobody else reaches.
#pragma once

#include "nodes/cluster/cluster_node.hpp"
#include "nodes/configuration/configuration.hpp"

#include <caf/actor_system.hpp>

#include <memory>
#include <string>

namespace touchline::nodes {

/// Starts what a configuration describes, and stops it when destroyed.
class embedded_node {
public:
  /// Opens the data directory. Fails with one sentence: in use, not writable, full, damaged,
  /// another format, or a directory of a node of a cluster. With a door, commands about the
  /// directory work while this one runs; see `cluster_node_setup`.
  static tl::expected<std::unique_ptr<embedded_node>, refusal> start(const configuration& config,
                                                                     bool has_door = false);

  cluster_node& host() noexcept { return *node_; }
  caf::actor_system& system() noexcept { return node_->system(); }
  actors::runtime& runtime() noexcept { return node_->runtime(); }
  span_exporter* spans() noexcept { return node_->spans(); }
  storage::writer_statistics writer_statistics() const { return node_->writer_statistics(); }

  bool wait_until_readable(int64_t timeout_ms) const {
    return node_->wait_until_readable(timeout_ms);
  }

  /// Why the node cannot go on; nothing while it can.
  std::optional<refusal> failure() const { return node_->failure(); }

  /// See `cluster_node::ask`.
  tl::expected<cluster::Reply, refusal> ask(const cluster::Request& request) const;

  /// What the node did since it was started, for people: messages by name, records, syncs,
  /// restarts, elapsed time.
  std::string summary() const;

private:
  embedded_node() = default;

  std::unique_ptr<cluster_node> node_;
  int64_t started_ms_ = 0;
};

} // namespace touchline::nodes
