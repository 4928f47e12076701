// Separates a statement's transactions from its titles, totals and pending payments.
#pragma once

#include "league/bank/bank_layout.hpp"
#include "league/bank/bank_table.hpp"
#include "league/bank/bank_values.hpp"
#include "league/files/formats/text_table.hpp"
#include "touchline/phrase.hpp"

#include <cstddef>
#include <span>
#include <vector>

namespace touchline::league::bank {

/// The rows that count, and notes on the others.
struct selection {
  std::vector<table_row> transactions{};        ///< each has a date and an amount other than zero
  std::vector<std::size_t> repeated_headings{}; ///< their lines
  std::vector<phrase> notes{};
};

/// Refuses the statement if a row may be a transaction but cannot be read.
/// @param totals lines that are known to be totals or balances, although they have no such label
outcome<selection> select_transactions(std::span<const table_row> rows, const layout& columns,
                                       const bank_options& options,
                                       std::span<const std::size_t> totals);

/// "line 4" or "lines 4, 7, 9", shortened if there are many.
phrase line_list(std::span<const std::size_t> lines);

/// The cell in this column is not a valid date.
phrase invalid_date(const table_row& row, std::size_t column);

/// The cell in this column is not a valid amount.
phrase invalid_amount(const table_row& row, std::size_t column);

} // namespace touchline::league::bank
