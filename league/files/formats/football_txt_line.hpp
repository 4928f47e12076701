#pragma once

// The line of one match in Football.TXT.

#include <cstddef>
#include <string_view>

namespace touchline::league {

/// The parts of a line, as they are written. Those that it lacks are empty.
struct txt_match {
  std::string_view time;
  std::string_view round; ///< `▪8` after the time
  std::string_view home;
  std::string_view away;
  std::string_view score;
  std::string_view ending; ///< `(aet, 4-2 pen)` after the away team
  std::string_view state;
  std::string_view ground;
  /// A word that seems meant as the score but is not one, such as `2-`.
  std::string_view broken_score;
  bool has_teams = false;
  /// The teams have only a dash between them and no score, like two players in a line-up.
  bool is_plain = false;
};

/// Splits `20.00  A v B  4-2 (1-0)  @ Ground`, `A  3-6  B` or `A - B  [postponed]`.
txt_match split_txt_match(std::string_view line);

/// Whether a line has a score such as `2-1`, or a `v` between two names.
bool has_score_or_v(std::string_view line);

/// The date that `Thu Jul 4 20:00  Peru 0-0 Chile`, `5 Sep 2026 A v B` or `2026-09-05 A v B` begins
/// with. Empty for a line without a date or without a match.
std::string_view leading_date(std::string_view line);

/// Whether a text has a minute of play, such as `45'`.
bool has_minute(std::string_view text);

} // namespace touchline::league
