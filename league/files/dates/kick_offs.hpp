#pragma once

// The kick-offs of a file: their time zone, and the half of the day.

#include "league/files/dates/written_day.hpp"
#include "league/files/interpretation.hpp"

#include <span>

namespace touchline::league {

/// A kick-off as it is written, and the match that gets it.
struct written_kick_off {
  written_time time;
  season_match* match = nullptr;
  /// The column's heading says that its times are in UTC.
  bool is_utc = false;
};

/// Decides the time zone and whether 3:00 means 15:00, and gives the matches their kick-offs.
/// @returns what is wrong with a stated time zone
std::optional<phrase> set_kick_offs(std::span<const written_kick_off> kick_offs,
                                    interpretation& how, std::vector<phrase>& notes);

} // namespace touchline::league
