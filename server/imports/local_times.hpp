// Converts a file's kick-off times to the season's time zone.
#pragma once

#include "league/files/season_match.hpp"

#include <span>
#include <string_view>

namespace touchline::server {

/// Converts the dates and times that have an offset or a time zone to the season's `time_zone`.
/// If the season has none, times that are all in one zone stay as they are, and a time with both an
/// offset and a zone is converted to that zone.
/// @returns false if any time needed converting but could not be converted
bool to_local_times(std::span<league::season_match> matches, std::string_view time_zone);

} // namespace touchline::server
