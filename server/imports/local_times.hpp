// Times that a file gives with their distance from UTC, as the clocks of the league show them.
#pragma once

#include "league/season_match.hpp"

#include <span>
#include <string_view>

namespace touchline::nodes {

/// Turns the days and times that have an offset into those of a time zone. False when there are
/// such and the zone is empty or unknown; they stay as they are then.
bool to_local_times(std::span<league::season_match> matches, std::string_view time_zone);

} // namespace touchline::nodes
