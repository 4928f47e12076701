// The rows of a division's table.
#pragma once

#include "league/rules/table.hpp"
#include "messages/league/values.pb.h"

#include <vector>

namespace touchline::actors {

/// Ranks a season's teams. `by` is made from `rules`. If the season was ended on points per game, a
/// team without a result that counts is last in its group, so that it stays in the league.
std::vector<league::standing> season_standings(const league::table& counts, const league::rules& by,
                                               const SeasonRules& rules);

} // namespace touchline::actors
