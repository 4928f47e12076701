// Disciplinary points for cards, which the fair-play tie-break compares.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Whether an event can change the points that the table needs.
bool may_change_fair_play(const MatchDeskState& desk, const MatchDeskEvent& event);

/// Sends the teams' points if they have changed and the table needs them.
void update_fair_play(const MatchDeskState& before, const MatchDeskState& after,
                      decision<MatchDeskEvent>& made);

} // namespace touchline::actors
