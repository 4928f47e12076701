// touchline forecast: how a season will end, and how good such forecasts were.
#pragma once

#include "server/program/league_command_line.hpp"

namespace touchline::nodes {

void add_forecast_commands(CLI::App& app, league_arguments& args, chosen_command& chosen);

} // namespace touchline::nodes
