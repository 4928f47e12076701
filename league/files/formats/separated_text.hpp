// CSV for callers that choose the separator themselves. Implemented in text_table.cpp.
#pragma once

#include <string_view>
#include <vector>

namespace touchline::league {

struct table_row;

/// The rows that are not empty. Reading stops soon after `max_table_cells`.
/// @param has_quotes whether quotes protect separators and line ends; ignored if one is not closed
std::vector<table_row> separated_rows(std::string_view text, char separator, bool has_quotes);

} // namespace touchline::league
