// The teams of a file, as teams of the league.
#pragma once

#include "server/imports/divisions/season_update.hpp"

namespace touchline::nodes {

/// The registered teams, and then those of the season that have since gone to another division.
std::vector<league::league_team> league_teams(const known_season& known);

/// The start of a division's or a cup's plan. Gives the file's teams the keys that they have in the
/// league, and plans to create the others. Asks about names that may be those of known teams.
season_update begin_plan(league::season_file& file, const import_target& target,
                         const known_season& known, const import_choice& choice,
                         const std::string& file_name);

} // namespace touchline::nodes
