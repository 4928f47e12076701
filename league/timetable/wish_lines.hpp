#pragma once

// What a line of wishes is about, before its teams and days are understood.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::timetable {

enum class wish_key : std::uint8_t {
  league,
  teams,
  days,
  midweek,
  kick_off,
  home_day,
  first,
  last,
  meetings,
  closed,
  not_at_home,
  at_home,
  away,
  match,
  derby,
  in_turn,
  together,
  ground,
  return_match,
  in_a_row,
  breaks,
  played,
  listed,
};

struct wish_line {
  std::uint32_t line = 0;
  std::string text; ///< as it was written
  wish_key meaning = wish_key::league;
  std::string value; ///< what follows the key
  bool must = true;
  std::optional<std::uint32_t> weight;
};

/// Reads "closed: Ashby on 10 October", a sentence such as "Ashby cannot play on 10 October", or
/// phrases such as "twelve clubs, Saturdays at three". A comment is nothing. Errors are sentences.
tl::expected<std::vector<wish_line>, std::string> read_wish_line(std::uint32_t number,
                                                                 std::string_view line);

/// Without spaces and line ends around it.
std::string stripped(std::string_view text);

/// What stands between commas and semicolons.
std::vector<std::string> listed_items(std::string_view text);

} // namespace touchline::timetable
