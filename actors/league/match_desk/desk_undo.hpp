// A match desk's part in rollover.undo (actors/league/pyramid/undo_flow.cpp).
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// While the league holds the desk, replaces a decision that would save a command with a refusal.
void refuse_during_undo(const MatchDeskState& desk, const header& head,
                        decision<MatchDeskEvent>& made);

/// Forgets the season, with everything that the previous season carried into it.
void clear_desk(MatchDeskState& desk);

} // namespace touchline::actors
