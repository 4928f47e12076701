#pragma once

// Football.TXT: seasons as plain text that people write and read, as openfootball keeps them.

#include "league/files/formats/text_table.hpp"

#include <cstddef>
#include <string_view>

namespace touchline::league {

/// The most lines that are read. A season with line-ups has about 5,000.
inline constexpr std::size_t max_football_txt_lines = 100'000;

/// Whether a text looks like Football.TXT: a title behind an equals sign, and matches.
bool is_football_txt(std::string_view text);

/// Reads the matches of a text in Football.TXT. Every other line, such as a date, scorers or a
/// line-up, is in `skipped` or `faults`.
text_table read_football_txt(std::string_view text);

} // namespace touchline::league
