#pragma once

// Matches that a file lists twice by design: on two sheets, or once for each team.

#include "league/files/tables/sheet_labels.hpp"

namespace touchline::league {

/// Two rows for one match.
struct repeated_row {
  table_match* kept = nullptr;
  const table_match* dropped = nullptr;
};

/// Sets `is_repeat` in each sheet. The row with the result is kept, or else the one on the longer
/// sheet. Rows that contradict each other are not repeats.
std::vector<repeated_row> find_repeats(std::span<match_sheet> sheets);

/// Gives the row that is kept whatever only the other one says.
void complete_match(const repeated_row& both);

} // namespace touchline::league
