// Player registrations as a desk shows them.
#pragma once

#include "actors/match_desk/match_desk.pb.h"

#include <string>
#include <vector>

namespace touchline::actors {

/// A team's registrations, with the result of each player's age check.
std::vector<Registration> shown_registrations(const MatchDeskState& desk, const std::string& team);

/// The registrations that the league must decide: requests, and registered players who have failed
/// the age check since.
std::vector<Registration> undecided_registrations(const MatchDeskState& desk);

} // namespace touchline::actors
