// The teams of a file, as teams of the league.
#pragma once

#include "server/imports/import_plan.hpp"

namespace touchline::server {

/// Where the season of a file goes: the caller's choice, or what follows from the file.
struct import_target {
  std::string league;
  std::string season;
  league::rules rules;
  /// For a new cup, that of its league's division.
  std::string time_zone{};
};

/// The registered teams, and then those of the season that have since gone to another division.
std::vector<league::league_team> league_teams(const known_season& known);

/// The start of a division's or a cup's plan. Gives the file's teams the keys that they have in the
/// league, and plans to create the others. Asks about names that may be those of known teams.
season_update begin_plan(league::season_file& file, const import_target& target,
                         const known_season& known, const import_choice& choice,
                         const std::string& file_name);

} // namespace touchline::server
