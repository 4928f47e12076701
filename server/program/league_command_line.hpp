// The option values of the league's commands, and the functions that register them.
#pragma once

#include "nodes/command_line/command_line.hpp"
#include "server/simulation/commands/season_commands.hpp"

#include <string>
#include <vector>

namespace touchline::server {

/// The shared option values, and those of the commands about seasons.
struct league_arguments : nodes::arguments {
  double pace = 0;
  bool fresh = false;
  std::string file;
  std::vector<std::string> deductions;
  import_choice choice;
  bool preview = false;
  bool forget = false;
  /// The file that `season import` writes its grid to, or empty.
  std::string grid;
  simulation simulated;
  std::string pyramid_file;
  bool with_cup = false;
};

/// run, season.
void add_season_commands(CLI::App& app, league_arguments& args, nodes::chosen_command& chosen);

/// export.
void add_export_command(CLI::App& app, nodes::arguments& args, nodes::chosen_command& chosen);

/// alerts test.
void add_alerts_command(CLI::App& app, nodes::arguments& args, nodes::chosen_command& chosen);

/// audit: checks that teams, players and money add up, and fails if they do not.
void add_audit_command(CLI::App& app, nodes::arguments& args, nodes::chosen_command& chosen);

/// Replaces help texts of the runtime's commands by ones with the league's examples.
void use_league_help(CLI::App& app);

} // namespace touchline::server
