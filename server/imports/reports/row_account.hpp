// What became of each row of an imported file.
#pragma once

#include "server/imports/imported_season.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace touchline::server {

/// Rows in the order of the file.
using row_list = std::vector<league::file_place>;

/// The rows of one stage of one season.
struct imported_part {
  const imported_season* season = nullptr;
  /// Empty for a division's ordinary matches.
  std::string stage{};
  /// False for play-offs beside a table.
  bool counts = true;
  row_list rows{};
};

struct rows_left_out {
  phrase reason;
  row_list rows{};
};

/// What became of a row of the grid.
struct grid_outcome {
  const league::grid_row* row = nullptr;
  /// Both are null if the row is in no season.
  const imported_season* season = nullptr;
  const league::season_match* match = nullptr;
  /// Why it is not imported. Empty if it is.
  phrase reason{};
};

/// Every row that was read is either imported or in one entry of `left_out`. A row with several
/// matches, as in a results grid, is imported if any of them is.
struct row_account {
  size_t read = 0;
  size_t imported = 0;
  /// Rows with headings, titles and the like, which `left_out` includes.
  size_t headings = 0;
  std::vector<rows_left_out> left_out;
  std::vector<imported_part> parts;
  std::vector<grid_outcome> grid;
};

row_account account_for_rows(const planned_file& file);

/// "rows 2–10, 14", with the sheets if there are several.
/// @param most sheets, and ranges of one sheet. Further ones are counted
phrase rows_phrase(const row_list& rows, size_t most = SIZE_MAX);

} // namespace touchline::server
