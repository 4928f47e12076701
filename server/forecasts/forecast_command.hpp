// touchline forecast: how a season will end, and how good such forecasts were.
#pragma once

#include "server/imports/requests/reading_options.hpp"
#include "server/shared/terminal/command_setup.hpp"

namespace touchline::server {

void add_forecast_commands(CLI::App& app, reading_arguments& args, command_action& chosen);

} // namespace touchline::server
