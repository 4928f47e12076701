// One node of a cluster, for as long as it lives.
#pragma once

#include "nodes/backup/backup_configuration.hpp"
#include "nodes/cluster/companion.hpp"
#include "nodes/configuration/configuration.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// How a node ends that its configuration does not allow to run: starting it again is no help.
inline constexpr int exit_refused = 2;

/// What a node needs to know to run.
struct cluster_node_options {
  /// With a cluster in it that has the node.
  configuration config;
  uint32_t id = 0;
  /// HOST:PORT of a node that is up, by which a new node finds a cluster that it is to join; empty
  /// for a node that the cluster was born with or that knows its cluster already.
  std::optional<std::string> join;
  /// Begins what runs beside the node, once it listens; empty for nothing.
  companion_start beside = {};
  /// When it backs the cluster up; nothing for never.
  std::optional<backup_configuration> backups = {};
  /// What that shows its clients: the node tells when they expire.
  std::vector<std::filesystem::path> certificates = {};
  /// The file that `config` was read from.
  std::filesystem::path config_file = {};
  /// Operators may make actors fail and kill the node. No setting or flag leads here: the demo sets
  /// it in the processes that it forks.
  bool is_demo = false;
};

class server_host;

/// Runs the node until the host stops it or it fails.
void serve_node(const cluster_node_options& options, server_host& host);

/// Runs the node until SIGINT or SIGTERM. Returns its exit status: 0 after an orderly end, 1 after
/// a failure, `exit_refused` when it cannot run as configured.
int run_node(const cluster_node_options& options);

} // namespace touchline::nodes
