// The command `health`, for containers that have neither a shell nor curl.
#pragma once

#include "nodes/command_line/command_line.hpp"

namespace touchline::nodes {

/// Adds `health`, which asks the gateway on this machine whether it is ready.
void add_health_command(CLI::App& app, chosen_command& chosen);

} // namespace touchline::nodes
