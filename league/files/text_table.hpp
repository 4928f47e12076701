#pragma once

// Rows and cells, however a table was written: CSV with any separator, columns pasted from a web
// page or a chat, or a spreadsheet.

#include "touchline/phrase.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::league {

/// The most cells of one table.
inline constexpr std::size_t max_table_cells = 4'000'000;

/// A table has more than `max_table_cells`.
phrase too_many_cells();

/// The headings stand within so many rows, below titles and notes.
inline constexpr std::size_t max_heading_rows = 40;

/// One row that is not empty.
struct table_row {
  std::size_t number = 0; ///< as a spreadsheet counts it, from 1
  std::vector<std::string> cells;

  /// The cell in that column, from 0, without the spaces around it; empty beyond the last one.
  std::string_view at(std::size_t column) const noexcept;
};

/// A table as a file has it.
struct text_table {
  std::string sheet{}; ///< of a spreadsheet; empty for a text
  std::vector<table_row> rows{};
  std::string_view unit = "row"; ///< what the numbers of the rows count
  phrase note{};                 ///< how it was read, where that is a guess; one sentence
  /// Of a text that is no table: lines that were perhaps meant for matches, and are none.
  std::vector<std::size_t> unread{};
};

/// Reads a text as a table. The separator is the one that gives rows of the same width: a comma, a
/// semicolon, a tab, a bar, or several spaces.
/// @param text as read_text() gives it
/// @returns the table, or what is wrong
tl::expected<text_table, phrase> read_text_table(std::string_view text);

/// A cell that a file has once for many: as much of it as a name can be long, and a letter more.
std::string repeated_cell(const std::string& text);

/// An apostrophe keeps spreadsheets from taking a name for a formula; it is no part of the name.
/// They leave it in the cell when they save a CSV file as a workbook. `="2-1"` keeps them from
/// taking a score for a day.
void drop_formula_guard(std::string& cell);

} // namespace touchline::league
