// compact: returns free space to the disk.
#pragma once

#include "nodes/command_line/command_line.hpp"

namespace touchline::nodes {

void add_compact_command(CLI::App& app, arguments& args, chosen_command& chosen);

} // namespace touchline::nodes
