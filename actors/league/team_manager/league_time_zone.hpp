// The team manager passes the league's time zone on to those who have none of their own: the
// transfer manager, the mail manager, the teams and the cups.
#pragma once

#include "actors/league/team_manager/team_manager.pb.h"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// The time zone in the league's settings, or else that of its first season that named one. Empty
/// if there is none.
std::string league_time_zone(const TeamManagerState& state);

/// The time zone that a league without one takes from a new season. A league that has been set up
/// with its divisions also takes that of the rule set's country.
std::string time_zone_for_league(const TeamManagerState& state, const SeasonRules& rules);

/// Stores a time zone and passes it on, unless it is empty or already stored. `division` is the key
/// of one of the league's divisions.
void adopt_time_zone(const TeamManagerState& state, const std::string& division,
                     const std::string& time_zone, decision<TeamManagerEvent>& result);

/// Gives a cup the time zone that applies if it has none of its own.
void send_time_zone(const std::string& time_zone, const EnteredCup& cup,
                    decision<TeamManagerEvent>& result);

/// Adds to a decision that the league adopts the time zone in a division's terms.
void follow_division_time_zone(const TeamManagerState& before, const header& head,
                               decision<TeamManagerEvent>& made);

} // namespace touchline::actors
