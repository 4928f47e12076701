// The shell commands about cups.
#pragma once

#include <vector>

namespace touchline::shell {
struct command;
} // namespace touchline::shell

namespace touchline::server {

/// cups, cup.
std::vector<shell::command> cup_family();

/// cup create, cup draw.
std::vector<shell::command> cup_action_family();

} // namespace touchline::server
