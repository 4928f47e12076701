// The order of a cup's groups: the points and tie-breaks that applied, and the positions that only
// the next round's pairings show.
#pragma once

#include "league/cup_files/cup_layout.hpp"

#include <string_view>
#include <vector>

namespace touchline::league {

/// Whether a name is that of the Champions League, the Europa League or the Conference League.
bool is_uefa_club_cup(std::string_view name);

/// Whether it is one of those before 2021-22, when away goals counted.
bool had_away_goals(std::string_view name, int start_year);

/// The points and tie-breaks that the competition had in that year. Others replace them if they
/// explain more of the file's pairings.
rules choose_table_rules(const season_file& file, const cup_layout& layout);

/// Sets each group stage's `order` where `layout.table_rules` do not give the positions that the
/// next round shows, and returns a note for each such decision.
std::vector<phrase> follow_pairings(const season_file& file, cup_layout& layout);

} // namespace touchline::league
