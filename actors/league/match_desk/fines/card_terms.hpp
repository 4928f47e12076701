// The IDs of a match's cards, and the tariff that each card keeps.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

#include <vector>

namespace touchline::actors {

/// Records a match's new report. A card that the match has had before keeps its ID and its tariff,
/// and any other gets a new ID and today's tariff. Returns the report as it is recorded.
MatchSheet record_sheet(const MatchDeskState& desk, const DeskMatch& match, MatchSheet sheet,
                        const header& head, decision<MatchDeskEvent>& result);

/// What a side owes for its cards, with one amount for each currency. None is 0.
std::vector<Money> fines_for_cards(const DeskMatch& match, bool away);

/// Whether two cards were shown to the same player, and are of the same kind.
bool is_same_booking(const Card& a, const Card& b);

} // namespace touchline::actors
