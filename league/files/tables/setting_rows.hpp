// The rules of a season in a spreadsheet for people: one row for each setting, below the matches.
#pragma once

#include "league/files/formats/text_table.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league {

/// The most parts that the name of a setting can have.
inline constexpr std::size_t max_setting_depth = 16;

/// The values of a JSON object as lines such as "teams.1.name = Ash".
std::vector<std::string> setting_lines(std::string_view json);

/// Moves such lines, if they follow a row that says "Season rules", into `table.exported`.
void take_setting_rows(text_table& table);

} // namespace touchline::league
