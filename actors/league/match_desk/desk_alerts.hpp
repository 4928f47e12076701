// Who must be emailed about a change at a match desk.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

namespace touchline::actors {

bool may_need_alert(const MatchDeskEvent& x);

/// Adds a mail.alert to a decision whose events give a referee, a club or the league something to
/// do.
void send_desk_alerts(const MatchDeskState& before, const MatchDeskState& after, const header& head,
                      decision<MatchDeskEvent>& made);

} // namespace touchline::actors
