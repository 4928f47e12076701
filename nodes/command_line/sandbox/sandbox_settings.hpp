// The configuration of a sandbox's nodes. It takes only settings that are known to be harmless from
// the operator's file, so a setting that is added later is left out until it is listed.
#pragma once

#include "nodes/backup/backup_configuration.hpp"
#include "nodes/configuration/host_port.hpp"
#include "nodes/configuration/program_extension.hpp"

#include <map>
#include <vector>

namespace touchline::sandbox {

/// The shell lives in real time, so its heartbeats can seem late to the nodes, and theirs to it. A
/// node that is killed is still noticed at once.
inline constexpr int64_t connection_timeout_ms = 60'000;

struct sandbox_settings {
  /// A configuration file without the nodes and their listeners.
  std::string text;
  std::map<std::string, std::string> environment;
  std::vector<nodes::host_port> webhook_hosts;
  /// The real schedule, whose backups are listed instead of made.
  std::optional<nodes::backup_configuration> backups;
};

/// `file` may be empty. No file that it names is opened.
tl::expected<sandbox_settings, std::string> read_sandbox_settings(
  const std::filesystem::path& file, const nodes::sandbox_addresses& addresses);

} // namespace touchline::sandbox
