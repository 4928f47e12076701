// touchline forecast: how a season will end, and how good such forecasts were.
#pragma once

#include "server/program/league_command_line.hpp"

namespace touchline::server {

void add_forecast_commands(CLI::App& app, league_arguments& args, nodes::chosen_command& chosen);

} // namespace touchline::server
