// What a node's configuration file says. The syntax is CAF's; the keys are those of
// config/default.conf.
#pragma once

#include "actors/runtime/options.hpp"
#include "nodes/configuration/cluster_configuration.hpp"
#include "nodes/configuration/encryption_settings.hpp"
#include "nodes/configuration/log_settings.hpp"
#include "nodes/configuration/trace_settings.hpp"
#include "text/program_name.hpp"

#include <caf/settings.hpp>
#include <tl/expected.hpp>

#include <any>
#include <cstdint>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Partitions of a new cluster, unless its file sets a number: one for each of a dozen nodes.
inline constexpr uint32_t default_cluster_partitions = 12;

/// A node's configuration. The defaults are those of config/default.conf.
struct configuration {
  std::filesystem::path data_directory = program_name() + "-data";
  /// Go on without what a damaged data directory lacks. Said on the command line, for one start.
  bool accept_loss = false;
  /// A command that writes much has the data directory to itself; see bulk_writes.hpp.
  bool writes_in_bulk = false;
  /// Where the keys of data directories come from; see `load_storage_keys`.
  encryption_settings encryption;
  /// What the node is called in the records of what it handled.
  std::string node = "node-1";
  actors::runtime_options runtime;
  /// Whether the file sets `touchline.partitions`. If not, `runtime.partitions` applies only to new
  /// data: an existing data directory, cluster or backup keeps its number.
  bool sets_partitions = false;
  /// The cluster that the file describes, if any. Other settings hold for each of its nodes.
  std::optional<cluster_configuration> cluster;
  /// Where the process logs.
  log_settings log;
  /// Where it sends its traces.
  trace_settings tracing;
  /// The section `effects`, by setting: values, and files that hold values. Only a serving node
  /// reads those files; see `load_effect_settings`.
  std::map<std::string, std::string> effect_values;
  std::map<std::string, std::filesystem::path> effect_files;
  /// The application's own settings; see `program_extension::read_settings`.
  std::any application;
  /// What the file says to CAF itself.
  caf::settings caf;
};

/// Reads the node's, the cluster's and the application's settings; the file records mistakes.
/// `unsafe_plain_text` stands for cluster.unsafe-plain-text-beyond-loopback in the file.
configuration read_configuration(settings_file& file, bool unsafe_plain_text = false);

/// Reads a configuration file; relative paths in it are relative to its folder. One sentence with
/// its line for the first mistake: no such file, not the syntax, an unknown key, a value of the
/// wrong type or out of bounds.
tl::expected<configuration, std::string> read_configuration(const std::filesystem::path& path);

} // namespace touchline::nodes
