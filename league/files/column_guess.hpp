#pragma once

// What columns hold whose headings do not say it, told by their cells.

#include "league/files/column_names.hpp"
#include "league/files/written_day.hpp"

#include <span>
#include <utility>

namespace touchline::league {

/// A number of goals: "2", "2.0", "２", "2E+0".
std::optional<int> read_goals(std::string_view text);

/// Two teams in one cell: "Ash v Bay", "Ash - Bay".
std::optional<std::pair<std::string_view, std::string_view>> split_pairing(std::string_view text);

/// The time that lists have in the place of a score until the match is played: "15:30", not "2:10".
std::optional<written_time> read_kick_off(std::string_view text);

/// Adds the columns of the score where no heading names them alone: two that are both called
/// "Goals", or one without a heading.
/// @returns a sentence when columns are taken for the score, or may hold it and are not read
std::optional<phrase> guess_score_columns(const table_row& headings,
                                          std::span<const table_row> rows, column_places& columns);

/// Headings for a table that has none, if its rows have a day and two teams and leave no doubt
/// which those are. The hosts stand first.
/// @param first_year as in read_written_day()
std::optional<table_row> guess_headings(std::span<const table_row> rows, int first_year);

/// Where no heading names the days, takes the one column whose cells are days.
/// @returns a sentence that says so, if it did
std::optional<phrase> guess_day_column(const table_row& headings, std::span<const table_row> rows,
                                       int first_year, column_places& columns);

} // namespace touchline::league
