// Scorers that are reported when a match already has its result, or is about to get it.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/matches/match_desk.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Passes on the scorers that a club names for its own team. `match` is as it was before the
/// report.
void send_later_scorers(const DeskMatch& match, const ResultReport& report, const header& head,
                        decision<MatchDeskEvent>& result);

/// The same for a referee, who names the scorers of both teams.
void send_later_scorers(const DeskMatch& match, const MatchReport& report, const header& head,
                        decision<MatchDeskEvent>& result);

} // namespace touchline::actors
