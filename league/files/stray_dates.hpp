// Dates that lie far from the other dates of a season.
#pragma once

#include "league/files/planned_season.hpp"

#include <string_view>
#include <vector>

namespace touchline::league {

/// A pause of so many days is longer than nearly any winter break.
inline constexpr int half_a_year = 180;

/// A season's dates, apart from its strays.
struct usual_dates {
  date_span span{};
  /// A few strays are about a year or more from the rest, so their year is almost surely wrong.
  bool has_wrong_years = false;
};

/// Divides the dates at long pauses, and keeps the largest part with those that fit into one season
/// with it. A season that was interrupted for months, as in 2020, is kept whole.
usual_dates find_usual_dates(std::vector<calendar_date> dates);

/// Whether a date can be in the season with this key. True if the key is not a year.
/// @param all the season's dates. A season called `2026` may begin in 2025 or end in 2027.
bool fits_season_key(const calendar_date& date, std::string_view key, const date_span& all);

} // namespace touchline::league
