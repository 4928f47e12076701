// Line-ups on their way to those who look at them.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/matches/match_sheets.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// Shows who played in a match, or nobody any more when it has no result.
void publish_line_ups(const MatchDeskState& now, const DeskMatch& match,
                      decision<MatchDeskEvent>& result);

} // namespace touchline::actors
