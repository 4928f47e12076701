// Cards that a club reports for its own players, in a match without a referee.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/matches/match_desk.hpp"
#include "touchline/entity.hpp"

#include <optional>

namespace touchline::actors {

/// Records the cards in a club's report, if it has any or removes them, and fines the club. Gives
/// the refusal if the club may not report them.
std::optional<refusal> take_club_cards(const MatchDeskState& now, const DeskMatch& match,
                                       const ResultReport& report, const header& head,
                                       decision<MatchDeskEvent>& result);

} // namespace touchline::actors
