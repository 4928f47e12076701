// Who may not play, and in which matches: what follows from cards, what the league decided, and who
// is not registered.
#pragma once

#include "actors/match_desk/match_desk.pb.h"
#include "messages/match_sheets.hpp"

#include <string>
#include <vector>

namespace touchline::actors {

/// Every suspension of a season in the order in which they began, with how many matches are left.
/// Counted anew each time, so that a card that was wrong leaves nothing behind.
std::vector<Suspension> suspensions_of(const MatchDeskState& now);

/// Exempts the team's matches that already have a result from a suspension that begins on a date.
void exempt_played_matches(const MatchDeskState& desk, Suspension& suspension);

/// Ends the exemption of a match that has lost its result and is now due on a later date, such as a
/// replay. A result that is only entered again leaves its match exempt.
void drop_outdated_exemptions(MatchDeskState& desk);

/// Why a player may not play for a team in a match; empty when nothing is against it.
phrase reason_against(const MatchDeskState& now, const std::vector<Suspension>& all,
                      const Fixture& match, const std::string& team, const LinedPlayer& player);

/// The line-up of one side of a match, with what is against each player.
LineUp line_up_of(const MatchDeskState& now, const std::vector<Suspension>& all,
                  const DeskMatch& match, bool away);

} // namespace touchline::actors
