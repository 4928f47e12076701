// Before revision 5, a rollover copied each player's unserved suspensions once, with
// player.suspend. The new season's desk stores such a copy like one of the league's decisions.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

#include <string>
#include <vector>

namespace touchline::actors {

/// Sends the copies, for a rollover during an upgrade.
void copy_suspensions(const DeskCarry& carry, const std::string& time_zone,
                      decision<MatchDeskEvent>& result);

/// The suspensions in `carry` that no copy stands for. A copy stands until the earlier season
/// changes for its player, and is then removed from `decided`. If the league has changed or lifted
/// it, that decision stands instead.
std::vector<Suspension> without_copied_suspensions(const DeskCarry& carry,
                                                   std::vector<Suspension>& decided);

} // namespace touchline::actors
