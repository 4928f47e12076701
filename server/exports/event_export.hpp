// touchline export: writes the events of all seasons to a file.
#pragma once

#include "server/shared/terminal/command_setup.hpp"

namespace touchline::server {

void add_export_command(CLI::App& app, nodes::arguments& args, command_action& chosen);

} // namespace touchline::server
