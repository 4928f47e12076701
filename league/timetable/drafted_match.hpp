#pragma once

#include <cstdint>
#include <string>

#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// A match of a list that was made from wishes.
struct drafted_match {
  calendar_day day;
  std::uint32_t kick_off = 0;
  /// From 1, in the order of the days on which there are rounds.
  std::uint32_t round = 0;
  team_number home = 0;
  team_number away = 0;
  /// Empty for the home team's own.
  std::string ground;
};

} // namespace touchline::timetable
