// A cup as it stands. The bracket is never stored: it follows from the format, the draws and the
// results, so a corrected result changes everything that depends on it.
#pragma once

#include "league/cups/cup_state.hpp"

namespace touchline::cups {

/// Works out the whole cup.
/// @pre every draw fits its round: see `fits_round`
bracket resolve_bracket(const cup_state& cup);

/// The ties that were awarded with `later_result_stands`, but whose loser has not lost its next
/// tie.
std::vector<const cup_tie*> ties_without_later_result(const bracket& now);

/// Whether a draw uses each of a round's places once, in as many ties or groups as the round has.
bool fits_round(const round_draw& draw, const round_plan& plan);

} // namespace touchline::cups
