#pragma once

// The matches that a file holds, before anything is concluded from them: what every format comes
// to.

#include "league/files/written_day.hpp"
#include "league/match_reader.hpp"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace touchline::league {

/// A file's matches, in its order.
struct season_source {
  std::string format; ///< as a sentence names it: "football.json", "CSV"
  std::string name;   ///< the league, with or without the season; empty if the file does not say it
  std::vector<named_match> matches;
  /// What is not taken, with its place and the reason; the rest does not wait for it.
  std::vector<import_error> left_out;
  std::vector<phrase> notes;
  std::size_t meetings = 0; ///< as in reading_choice
  /// Of Touchline's own exports: a fixture list as JSON, with teams and rules. Else empty.
  std::string exported;
  bool is_exported_cup = false;
};

/// What a person says of a file that does not say it itself.
struct reading_choice {
  /// The league and the season: "Sunday League 2026/27".
  std::string name;
  /// Which of day and month stands first, where no row tells.
  day_order order = day_order::unknown;
  /// Columns by what they hold, a word of list_of_columns(), and how the file calls them.
  std::map<std::string, std::string> columns;
  /// How often every two teams meet, 1 to 4; 0 for what the matches tell.
  std::size_t meetings = 0;
  /// The season that the file goes into. Days without a year are in it, unless `name` has one.
  std::string season;
};

} // namespace touchline::league
