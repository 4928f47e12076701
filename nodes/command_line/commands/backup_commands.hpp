// backup, restore, recover: the commands that save data and bring it back.
#pragma once

#include "nodes/command_line/command_line.hpp"

namespace touchline::nodes {

void add_backup_commands(CLI::App& app, arguments& args, chosen_command& chosen);

} // namespace touchline::nodes
