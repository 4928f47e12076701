#pragma once

// Where a sheet has its headings, and which of its columns are read.

#include "league/files/tables/column_guess.hpp"

#include <memory>
#include <span>

namespace touchline::league {

struct sheet_layout {
  const text_table* table = nullptr;
  /// The place among the table's rows of the one with the headings.
  std::optional<std::size_t> heading_row;
  bool are_headings_certain = false;
  std::shared_ptr<column_choice> columns;

  bool has(column what) const { return columns->places.contains(what); }
  bool has_teams() const { return has_team_columns(columns->places); }

  /// Empty if no column has the field.
  std::string_view cell(const table_row& row, column what) const;

  /// The column as a message names it: its heading in quotes, or else `#3`.
  std::string heading(column what) const;

  /// The rows below the headings.
  std::span<const table_row> body() const {
    return std::span{table->rows}.subspan(heading_row ? *heading_row + 1 : 0);
  }
};

/// Finds the layout of each table, as the caller states it or else by guessing. Tables with the
/// same headings share their columns. The tables must outlive the layouts.
std::vector<sheet_layout> find_layouts(std::span<const text_table* const> tables,
                                       const interpretation& how);

/// What `--accept` takes for a file whose columns only look like results.
inline constexpr std::string_view no_results_code = "no-results";

/// The questions about columns that seem to have results but are not read.
std::set<phrase> doubts_about_columns(std::span<const sheet_layout> sheets);

/// Asks those questions, unless the caller has accepted that no results are read.
void ask_about_results(const std::set<phrase>& doubts, interpretation& how);

/// Records the headings and columns of the sheets that are read, and asks for the teams' columns if
/// a sheet lacks them.
/// @returns the notes about the columns, or the question
tl::expected<std::vector<phrase>, phrase> decide_layouts(std::span<const sheet_layout> sheets,
                                                         interpretation& how);

} // namespace touchline::league
