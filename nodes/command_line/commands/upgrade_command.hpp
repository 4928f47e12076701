// upgrade: whether this program can go on with what another version has left.
#pragma once

#include "nodes/command_line/command_line.hpp"

namespace touchline::nodes {

void add_upgrade_command(CLI::App& app, arguments& args, chosen_command& chosen);

} // namespace touchline::nodes
