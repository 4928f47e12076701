// touchline run and touchline season.
#pragma once

#include "server/imports/requests/reading_options.hpp"
#include "server/shared/terminal/command_setup.hpp"
#include "server/simulation/commands/season_commands.hpp"

#include <string>

namespace touchline::server {

/// The option values of the league's commands.
struct league_arguments : reading_arguments {
  double pace = 0;
  bool fresh = false;
  simulation simulated;
  std::string pyramid_file;
  bool with_cup = false;
};

void add_season_commands(CLI::App& app, league_arguments& args, command_action& chosen);

} // namespace touchline::server
