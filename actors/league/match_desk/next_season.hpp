// What a match desk passes on to the next season.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// A division passes on its settings and its teams' unserved suspensions, including those from cups
/// that apply in it.
void carry_over_division(const MatchDeskState& desk, const DeskNews& news,
                         decision<MatchDeskEvent>& result);

/// A cup passes on its own settings, and the unserved suspensions that no division does.
void carry_over_cup(const MatchDeskState& desk, const std::string& next_season,
                    decision<MatchDeskEvent>& result);

} // namespace touchline::actors
