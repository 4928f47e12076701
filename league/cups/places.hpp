// Playing for every place. Teams that go out together form a band, and each round splits a band
// into its winners and its losers, until every band has one team.
#pragma once

#include "league/cups/cup_state.hpp"

#include <cstddef>
#include <vector>

namespace touchline::cups {

/// Adds the rounds for places, with the rules of `given`, and sets `final_places`.
/// @pre the format has its main draw and its third-place match, sized, and no other rounds
void plan_places(cup_format& format, const std::vector<round_plan>& given);

/// The number of ties that a band plays. Byes go to the band's first round.
std::size_t ties_of_band(const place_band& band);

/// The band that a tie, from 0, belongs to. Null in any other kind of round.
const place_band* band_of_tie(const round_plan& plan, std::size_t tie);

/// "Places 5 to 8" or "Match for 7th place".
phrase band_name(const place_band& band);

/// The name of a round for places. `number` counts those rounds from 1.
phrase places_round_name(const round_plan& plan, std::size_t number);

} // namespace touchline::cups
