// The teams of a division that can no longer serve a suspension.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"

#include <string>
#include <vector>

namespace touchline::actors {

/// The team into which this one was merged during the season, or else the team itself.
const std::string& continuing_team(const MatchDeskState& desk, const std::string& team);

/// The teams that have withdrawn or been expelled, and those that have a suspension from an earlier
/// season but take no part in this one. Empty for a cup.
std::vector<DepartedTeams::Team> teams_that_left(const MatchDeskState& desk);

/// The key of the division that a team is in now, if it has moved to or from the desk's division
/// during the season. Otherwise null.
const std::string* division_after_move(const MatchDeskState& desk, const std::string& team);

} // namespace touchline::actors
