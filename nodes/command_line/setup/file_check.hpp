// Checks that a node can use the files that its configuration names.
#pragma once

#include "nodes/configuration/configuration.hpp"
#include "nodes/configuration/settings_file.hpp"

#include <cstdint>
#include <vector>

namespace touchline::nodes {

// `nodes` are the ids to check; empty for all.

/// Adds to the file's mistakes what is wrong with the certificates that fronts present to browsers.
void check_front_certificates(settings_file& file, const cluster_configuration& cluster,
                              const std::vector<uint32_t>& nodes);

/// Adds a mistake for each file that the service's user (`as_service_user`) may not read.
void check_service_access(settings_file& file, const configuration& config,
                          const std::vector<uint32_t>& nodes);

} // namespace touchline::nodes
