// touchline alerts test.
#pragma once

#include "server/shared/terminal/command_setup.hpp"

namespace touchline::server {

void add_alerts_command(CLI::App& app, nodes::arguments& args, command_action& chosen);

} // namespace touchline::server
