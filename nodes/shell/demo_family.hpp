// The commands that exist only on the cluster of `demo --cluster`: fail and kill.
#pragma once

#include "nodes/shell/command.hpp"

#include <string_view>

namespace touchline::shell {

/// Only a cluster of this name is asked whether it is the demo. Its name alone enables nothing.
inline constexpr std::string_view demo_cluster_name = "demo";

/// Whether the session's cluster accepts faults.
bool is_demo_cluster(session& with);

/// `all_commands`, with `fail` and `kill`.
const command_table& demo_commands();

} // namespace touchline::shell
