// What a team tells its league's treasury.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Reports `fine`, unless it is null, and the league that the team is carried to after `result`.
/// The first report adds the earlier fines. Does nothing while an upgrade is unfinished.
void report_to_treasury(const TeamState& state, const TeamFine* fine, const header& head,
                        decision<TeamEvent>& result);

} // namespace touchline::actors
