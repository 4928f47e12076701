// When a simulated match goes on after 90 minutes.
#pragma once

#include "league/cups/bracket.hpp"

namespace touchline::cups {

/// The length of extra time as a share of the match.
inline constexpr double extra_time_share = 1.0 / 3;

/// Whether this result would leave a knock-out tie level with no match to follow, so that extra
/// time or penalties must decide it.
bool ends_level(const cup_state& cup, const cup_match& match, const match_result& result);

} // namespace touchline::cups
