// touchline fixtures generate: a fixture list from the wishes of a league, or a timetable for an
// instance in the RobinX format.
#pragma once

#include "server/shared/terminal/command_setup.hpp"

namespace touchline::server {

/// The largest file of wishes, instance or list that is read.
inline constexpr std::size_t max_fixtures_file_bytes = std::size_t{8} << 20;

void add_fixtures_command(CLI::App& app, command_action& chosen);

} // namespace touchline::server
