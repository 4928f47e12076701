// Finds the rows and cells of a bank statement, whatever its file format.
#pragma once

#include "league/bank/bank_values.hpp"
#include "league/files/formats/text_table.hpp"
#include "touchline/phrase.hpp"

#include <string_view>
#include <utility>
#include <vector>

#include <tl/expected.hpp>

namespace touchline::league::bank {

/// The result of one step of reading a statement.
template <class T>
using outcome = tl::expected<T, bank_problem>;

/// Refuses the statement.
inline tl::unexpected<bank_problem> refusal(phrase text, bank_problem::question asks
                                                         = bank_problem::question::none) {
  return tl::unexpected{bank_problem{std::move(text), asks}};
}

/// The statement exceeds one of its limits.
phrase statement_too_large();

/// The date in this column has no year.
phrase missing_year(const table_row& row, std::size_t column);

/// Whether a row has a date in one cell and a number in another.
bool resembles_transaction(const table_row& row);

/// What happens to quotation marks that are not doubled within a quoted cell.
enum class inner_quotes { repaired, unchanged };

/// The rows of a file, of which at least one resembles a transaction.
struct statement_rows {
  std::vector<table_row> rows{};
  bool were_quotes_repaired = false;
};

/// Refuses the banks' own formats, such as CAMT, by name.
outcome<statement_rows> read_rows(std::string_view bytes, inner_quotes quotes);

} // namespace touchline::league::bank
