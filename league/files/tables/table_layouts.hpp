#pragma once

// Tables that do not have a row for each match.

#include "league/files/formats/text_table.hpp"

#include <optional>

namespace touchline::league {

/// A table with a row for each match, made from a results grid. Its note says how it was read, and
/// `skipped` has all rows of the grid. Nothing for another table.
std::optional<text_table> read_grid(const text_table& table);

/// If the teams' headings repeat across a table, moves those blocks of columns below each other.
void stack_blocks(text_table& table);

} // namespace touchline::league
