// Converts a file's dates to and from days that can be added and subtracted.
#pragma once

#include "league/files/season_match.hpp"

#include <chrono>

namespace touchline::league {

/// @pre the date is not empty
inline std::chrono::sys_days to_days(const calendar_date& date) {
  return std::chrono::year{date.year} / date.month / date.day;
}

inline calendar_date to_calendar_date(std::chrono::sys_days days) {
  const std::chrono::year_month_day date{days};
  return {int{date.year()}, static_cast<int>(unsigned{date.month()}),
          static_cast<int>(unsigned{date.day()})};
}

} // namespace touchline::league
