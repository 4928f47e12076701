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

/// Whether a row has a date in one cell and a number in another.
bool resembles_transaction(const table_row& row);

/// The rows of the file, of which at least one resembles a transaction.
outcome<std::vector<table_row>> read_rows(std::string_view bytes);

} // namespace touchline::league::bank
