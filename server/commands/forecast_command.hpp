// touchline forecast: how a season will end, and how good such forecasts were.
#pragma once

#include "nodes/command_line/command_line.hpp"

namespace touchline::nodes {

void add_forecast_commands(CLI::App& app, arguments& args, chosen_command& chosen);

} // namespace touchline::nodes
