// The suspensions that a desk has from the previous season. That season's desks keep them up to
// date. A change that the league makes in this season is stored with its other decisions, and
// replaces the parts that it names in `carried_from`.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"

#include <vector>

namespace touchline::actors {

/// Applies desk.carry.
void store_carried(const DeskCarry& carry, MatchDeskState& desk);

/// The league's decisions and the carried suspensions, each for the team that continues after any
/// merger. A player's suspensions from before the season's first match become one.
std::vector<Suspension> imposed_and_carried(const MatchDeskState& desk);

} // namespace touchline::actors
