// The zones in the section `cluster`: each node's `zone`, and `leader-zone`.
#pragma once

#include "nodes/configuration/settings_section.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace touchline::nodes {

/// What the checks need of a cluster's configuration.
struct zone_layout {
  struct node {
    std::string zone;
    bool hosts_partitions = false;
  };

  size_t replicas = 0;
  std::string leader_zone;
  /// In the order of the file.
  std::vector<node> nodes = {};
};

/// Reads the name of a zone; empty when the key is missing or wrong.
std::string read_zone(settings_section& from, const std::string& key);

/// Checks that the nodes' zones fit `leader-zone`, and warns if a zone cannot be lost.
/// `may_be_partial` is for a server's own file, which need not list every node.
void check_zones(settings_section& from, const zone_layout& cluster, bool may_be_partial);

} // namespace touchline::nodes
