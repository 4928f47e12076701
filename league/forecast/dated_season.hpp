#pragma once

// A season as a forecast looks at it: who met or will meet whom, on which day, and how it ended.

#include "league/files/season_file.hpp"

#include <chrono>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <vector>

namespace touchline::forecast {

/// Days since 1 January 1970.
using day_number = std::int32_t;

/// Of matches to come that have none; after every other.
inline constexpr day_number unknown_day = std::numeric_limits<day_number>::max();

/// The number of a day of the calendar.
day_number number_of(std::chrono::year_month_day day) noexcept;

/// YYYY-MM-DD.
std::string day_text(day_number day);

/// A match of the league stage that was played, or will be.
struct dated_match {
  day_number day = 0;
  int round = 0; ///< from 1
  league::team_index home = 0;
  league::team_index away = 0;
  /// What the table counts; nothing while the match is to be played.
  std::optional<league::result> result;
  /// Whether the goals were scored on a pitch and say something about the teams. Those of a match
  /// that the competition awarded do not.
  bool was_played = false;
};

/// A season with its matches by day.
struct dated_season {
  std::string league;
  std::string season;
  std::string country; ///< or the pyramid; empty if nothing says it
  int tier = 1;
  int start_year = 0;
  std::vector<league::season_team> teams;
  std::vector<dated_match> matches;
};

/// The newest day of a season's matches; `unknown_day` if none has one.
day_number last_day_of(const dated_season& season) noexcept;

/// The season of a file. Matches that will not be played any more are left out, and those that the
/// file lacks are added, as a list of results alone has none to come. A result without a day gets
/// that of its neighbour in the file; in a file without days each round has its own.
dated_season to_dated_season(const league::season_file& file);

} // namespace touchline::forecast
