// The league's examples in the help of the runtime's commands.
#pragma once

#include "server/shared/terminal/command_setup.hpp"

namespace touchline::server {

/// Replaces help texts of the runtime's commands.
void use_league_help(CLI::App& app);

} // namespace touchline::server
