#pragma once

// Tables that do not have a row for each match.

#include "league/files/text_table.hpp"

#include <optional>

namespace touchline::league {

/// A table with a row for each match, made of a grid of hosts and visitors, or of a list with a row
/// for each team and its opponent. Its note says how it was read. Nothing for another table.
std::optional<text_table> as_match_rows(const text_table& table);

} // namespace touchline::league
