// The rules of a season in a spreadsheet for people: one row for each setting, below the matches.
#pragma once

#include "league/files/formats/text_table.hpp"
#include "touchline/phrase.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league {

/// The most parts that the name of a setting can have.
inline constexpr std::size_t max_setting_depth = 16;

/// The values of a JSON object as lines such as "teams.1.name = Ash".
std::vector<std::string> setting_lines(std::string_view json);

/// Moves such lines into `table.exported`, in whatever order and column a spreadsheet has left
/// them. Returns what is wrong if one of them cannot be read.
std::optional<phrase> take_setting_rows(text_table& table);

} // namespace touchline::league
