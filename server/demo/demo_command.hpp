// touchline demo: serves a made-up league from a temporary directory.
#pragma once

#include "nodes/command_line/command_line.hpp"

namespace touchline::server {

void add_demo_command(CLI::App& app, nodes::chosen_command& chosen);

} // namespace touchline::server
