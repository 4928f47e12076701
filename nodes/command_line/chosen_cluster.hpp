// Decides whether a command that names no cluster uses one that was started from this folder.
#pragma once

#include <tl/expected.hpp>

#include <filesystem>
#include <string>

namespace touchline::nodes {

/// The configuration of the cluster that was started from this folder, which it announces on
/// standard error. Empty if there is none, if the environment says where to work, or if a server is
/// running on the default data directory. Fails if there are several clusters.
tl::expected<std::filesystem::path, std::string> choose_launched_cluster();

/// The error of a command that needs a running cluster and has found none.
std::string no_cluster_found();

} // namespace touchline::nodes
