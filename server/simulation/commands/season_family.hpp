// The shell commands that draft and play seasons.
#pragma once

#include <vector>

namespace touchline::shell {
struct command;
} // namespace touchline::shell

namespace touchline::server {

/// fixtures draft, season simulate, season replay.
std::vector<shell::command> season_family();

} // namespace touchline::server
