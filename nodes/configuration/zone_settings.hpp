// The zones in the section `cluster`: each node's `zone`, and `leader-zone`.
#pragma once

#include "nodes/configuration/cluster_configuration.hpp"

namespace touchline::nodes {

/// Reads the name of a zone; empty when the key is missing or wrong.
std::string read_zone(settings_section& from, const std::string& key);

/// Checks that the nodes' zones fit `leader-zone`, and warns if a zone cannot be lost.
/// `may_be_partial` is for a server's own file, which need not list every node.
void check_zones(settings_section& from, const cluster_configuration& cluster, bool may_be_partial);

} // namespace touchline::nodes
