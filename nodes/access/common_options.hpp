// What most commands are told by their options, and how they end when something is wrong.
#pragma once

#include "nodes/configuration/configuration.hpp"
#include "nodes/configuration/connection.hpp"
#include "text/output_format.hpp"

#include <tl/expected.hpp>

#include <optional>
#include <string>

namespace touchline::nodes {

/// Options that most commands share.
struct common_options {
  configuration config;
  /// The cluster to work against; nothing for a node within this process, on the data directory of
  /// `config`.
  std::optional<connection> connect;
  output_format format = output_format::text;
  /// Why the data directory must not be opened; empty if it may.
  std::string why_not_local = {};
};

/// The error when the file of a cluster names no node that can be reached from here.
inline constexpr const char* no_local_node
  = "No node of this cluster has run on this machine yet. Start one, name another cluster with "
    "--config FILE, or use --connect HOST:PORT to reach a node on another machine.";

/// The token in a file, or, without one, in the environment variable TOUCHLINE_TOKEN; empty when
/// there is none.
tl::expected<std::string, std::string> find_token(const std::string& file);

/// Prints one sentence to standard error and returns the exit status of a failure.
int fail(const std::string& sentence);

} // namespace touchline::nodes
