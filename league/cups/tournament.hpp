// The timetable of a cup that is played in one day.
#pragma once

#include "league/cups/bracket.hpp"

#include <cstddef>
#include <map>
#include <tuple>

namespace touchline::cups {

struct tournament_rules {
  int match_minutes = 0;
  int changeover_minutes = 0;
  int rest_minutes = 0;
  std::size_t pitches = 1;
};

struct tournament_slot {
  /// Minutes after the first kick-off.
  int minute = 0;
  std::size_t pitch = 0;
};

/// By the round, tie or group, and leg of a match.
using tournament_timetable
  = std::map<std::tuple<std::size_t, std::size_t, std::size_t>, tournament_slot>;

/// A time and a pitch for every match, including those of rounds that have not been drawn. Results
/// do not change it. No pitch is booked twice, and every team gets its rest whoever wins.
tournament_timetable plan_tournament(const cup_format& format, const bracket& now,
                                     const tournament_rules& rules);

} // namespace touchline::cups
