// touchline demo: serves a made-up league from a temporary directory.
#pragma once

#include "server/shared/terminal/command_setup.hpp"

namespace touchline::server {

void add_demo_command(CLI::App& app, command_action& chosen);

} // namespace touchline::server
