#include "league/timetable/holidays.hpp"

namespace touchline::timetable {

namespace {

/// The Sunday after the paschal full moon, by Gauss's rule for the Gregorian calendar.
calendar_day easter_sunday(std::chrono::year in) {
  const auto century = static_cast<int>(in) / 100;
  const auto cycle = static_cast<int>(in) % 19;
  const auto moon = (19 * cycle + 15 + (3 * century + 3) / 4 - (8 * century + 13) / 25) % 30;
  const auto after_full_moon
    = calendar_day{in / 3 / 22} + std::chrono::days{moon - (moon + cycle / 11) / 29};
  return after_full_moon + (std::chrono::Sunday - std::chrono::weekday{after_full_moon});
}

calendar_day christmas_day(std::chrono::year in) {
  return in / 12 / 25;
}

} // namespace

std::vector<std::pair<std::string_view, day_range>> holidays_from(calendar_day start) {
  const auto around = [start](calendar_day (*feast)(std::chrono::year), int first, int last) {
    auto in = std::chrono::year_month_day{start}.year() - std::chrono::years{1};
    while (feast(in) + std::chrono::days{last} < start)
      ++in;
    return day_range{feast(in) + std::chrono::days{first}, feast(in) + std::chrono::days{last}};
  };
  return {{"christmas eve", around(christmas_day, -1, -1)},
          {"christmas day", around(christmas_day, 0, 0)},
          {"christmas", around(christmas_day, -1, 1)},
          {"boxing day", around(christmas_day, 1, 1)},
          {"new years eve", around(christmas_day, 6, 6)},
          {"new years day", around(christmas_day, 7, 7)},
          {"new year", around(christmas_day, 6, 7)},
          {"good friday", around(easter_sunday, -2, -2)},
          {"easter saturday", around(easter_sunday, -1, -1)},
          {"easter sunday", around(easter_sunday, 0, 0)},
          {"easter monday", around(easter_sunday, 1, 1)},
          {"easter weekend", around(easter_sunday, -2, 1)},
          {"easter", around(easter_sunday, -2, 1)},
          {"ascension day", around(easter_sunday, 39, 39)},
          {"whitsun", around(easter_sunday, 48, 50)}};
}

} // namespace touchline::timetable
