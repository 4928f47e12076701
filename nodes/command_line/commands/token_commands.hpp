// The commands for service tokens.
#pragma once

#include "nodes/command_line/command_line.hpp"

namespace touchline::nodes {

/// token create, token list, token revoke.
void add_token_commands(CLI::App& app, arguments& args, chosen_command& chosen);

} // namespace touchline::nodes
