// The part of an import that is about the season as a whole.
#pragma once

#include "server/imports/import_plan.hpp"

namespace touchline::nodes {

/// Adds to a plan what changes the rules, what the file says that the league decided (points,
/// withdrawals, an early end), and notes on both.
/// @param file with the keys that the league has for its teams; an export is rewound
/// @param season its teams, with those that join, and its rules, which become those of the plan
void plan_rules(league::season_file& file, const known_season& known, const import_choice& choice,
                FixtureList& season, season_update& plan);

} // namespace touchline::nodes
