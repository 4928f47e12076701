// A server without a cluster, for as long as it runs.
#pragma once

#include "nodes/backup/backup_configuration.hpp"
#include "nodes/command_line/serving/server_host.hpp"
#include "nodes/front/front_configuration.hpp"

#include <optional>

namespace touchline::nodes {

/// The sections of the configuration that only a server reads.
struct single_server_settings {
  std::optional<front::front_configuration> gateway;
  std::optional<backup_configuration> backups;
};

/// Serves the configuration's data directory until the host stops it or it fails.
void serve_single(const configuration& config, const single_server_settings& settings,
                  server_host& host);

} // namespace touchline::nodes
