// erasure start and erasure list: erasing a person in any application.
#pragma once

#include "nodes/command_line/command_line.hpp"

namespace touchline::nodes {

void add_erasure_commands(CLI::App& app, arguments& args, chosen_command& chosen);

} // namespace touchline::nodes
