// Works out what each column of a bank statement holds.
#pragma once

#include "league/bank/bank_table.hpp"
#include "league/bank/bank_values.hpp"
#include "league/files/formats/text_table.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace touchline::league::bank {

/// A column that the statement lacks. Its cells are empty.
inline constexpr std::size_t absent = std::string::npos;

/// Columns are counted from 0.
struct layout {
  table_row headings{};  ///< number 0 and no cells if there are none
  std::size_t width = 0; ///< the number of cells in most transactions
  std::size_t date = absent;
  std::size_t amount = absent; ///< the credits, if there is a debit column
  std::size_t debit = absent;
  std::size_t direction = absent;
  std::size_t balance = absent;
  std::size_t fee = absent;
  std::size_t currency = absent;
  std::size_t debit_currency = absent;
  std::string stated_currency{}; ///< from the amount's heading or the rows above it
  std::vector<std::size_t> statuses{};
  std::vector<std::size_t> texts{};
  std::vector<std::size_t> payers{};   ///< further texts, which release 0.4.0 did not read
  std::vector<std::size_t> comments{}; ///< text that can change between downloads
  std::vector<std::string> labels{};   ///< a heading or sample for each column

  /// The payers and the texts, which together identify a transaction.
  std::vector<std::size_t> all_texts() const;
  /// As in bank_statement::layout.
  std::string signature() const;
};

/// Whether a row has known headings for a date and an amount.
bool is_heading_row(const table_row& row);

/// Uses the options first, then the headings, then the contents. Asks if those leave any doubt.
/// @param rows as from read_rows()
outcome<layout> find_layout(std::span<const table_row> rows, const bank_options& options);

} // namespace touchline::league::bank
