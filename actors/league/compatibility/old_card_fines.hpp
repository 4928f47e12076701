// Releases up to 0.4.0 gave cards no IDs, and fined each side's cards as a whole. That amount is in
// `home_fine` and `away_fine`, and was both what is due and what is issued.
//
// This must stay while data of those releases can be opened.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

#include <vector>

namespace touchline::actors {

/// What a side owes for its cards, if they have no IDs.
const Money& fine_without_ids(const DeskMatch& match, bool away);

/// Records today's tariff for a side's cards in `after`, if their numbers differ from `before`.
void fine_cards_without_ids(const MatchDeskState& desk, const DeskMatch& match, bool away,
                            const MatchSheet& before, const MatchSheet& after,
                            decision<MatchDeskEvent>& result);

/// Whether a side's cards have no IDs, and `sheet` has as many of each class. If so, they get none
/// there either, so that their fine stays as it is.
bool keep_cards_without_ids(const DeskMatch& match, bool away, MatchSheet& sheet);

/// Those releases forget the fines for the cards of a removed match, and set them again when it
/// returns. Records that, and applies it to `after`.
void follow_removal_without_ids(const MatchDeskState& desk, const DeskMatch& before,
                                DeskMatch& after, const header& head,
                                decision<MatchDeskEvent>& result);

/// The issued fines for cards that are not listed in the match's `tariff`.
std::vector<TeamFine> unlisted_card_fines(const MatchDeskState& desk, const DeskMatch& match);

} // namespace touchline::actors
