// The teams of a file, as teams of the league.
#pragma once

#include "server/imports/import_plan.hpp"

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::nodes {

std::vector<league::league_team> league_teams(const std::optional<Aliases>& teams);

/// The registered teams, and then those of the season that have since gone to another division.
std::vector<league::league_team> league_teams(const known_season& known);

/// `key`, numbered if it is among `keys`. Adds it to them.
std::string take_free_key(const std::string& key, std::set<std::string>& keys);

/// Plans to remember the file's names for a team that the league does not know yet.
void add_aliases(const league::season_team& own, const league::league_team& known,
                 season_update& plan);

/// Gives a division's teams the keys that they have in the league, and plans to create the others.
/// Asks about names that may be those of known teams.
void plan_teams(league::season_file& file, const known_season& known, const import_choice& choice,
                season_update& plan);

} // namespace touchline::nodes
