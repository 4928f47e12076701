#pragma once

// Matches in a table: a row for each, under headings in whatever language.

#include "league/files/season_source.hpp"
#include "league/files/text_table.hpp"

#include <tl/expected.hpp>

namespace touchline::league {

/// The most rows of a table of matches: some for each match of the largest season.
inline constexpr std::size_t max_table_rows = 40'000;

/// Reads the matches of a table. Rows that are none, such as a title, a total or a round's name
/// between the matches, are understood as that; a row with a fault is left out and named.
/// @returns the matches, or what is missing, as one sentence without the file's name: headings that
///          nobody knows, or days whose month could be either number, each with its `question`
tl::expected<season_source, import_error> read_match_table(const text_table& table,
                                                           const reading_choice& choice);

} // namespace touchline::league
