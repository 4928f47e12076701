// Reads a cluster's configuration file for the nodes that are about to run.
#pragma once

#include "nodes/command_line/serving/run_node.hpp"
#include "nodes/configuration/settings_file.hpp"
#include "nodes/front/front_configuration.hpp"

#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// What a file says about a cluster, its gateways and its backups.
struct described_cluster {
  configuration config;
  /// The ids that were asked for.
  std::vector<uint32_t> nodes;
  /// If one node was asked for, these are its own settings.
  std::optional<front::front_configuration> served;
  std::optional<backup_configuration> backups;
};

/// Reads the rest of the file that `config` came from, and checks that `nodes` can run here. The id
/// 0 stands for the file's own node.
tl::expected<described_cluster, std::string> describe_cluster(settings_file& file,
                                                              configuration config,
                                                              std::vector<uint32_t> nodes);

/// Why the first node's gateway cannot listen, if so. The gateway itself finds out only once its
/// cluster answers, which may be after the node was reported as started.
std::optional<std::string> try_gateway_port(const described_cluster& cluster);

/// The options to run the first node with. `join` may be empty.
cluster_node_options options_for_node(described_cluster cluster,
                                      const std::filesystem::path& config_file,
                                      const std::string& join);

} // namespace touchline::nodes
