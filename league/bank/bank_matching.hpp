// Suggests who made each payment on a bank statement.
#pragma once

#include "league/bank/bank_statement.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace touchline::league {

/// A club that may have paid.
struct bank_payer {
  std::vector<std::string> references{}; ///< letters, then digits: "PARK107"
  std::vector<std::string> invoices{};   ///< "INV-0012"
  std::vector<std::string> names{};      ///< of the club and its teams
  std::vector<std::int64_t> amounts{};   ///< its balance and unpaid invoices; positive if owed
};

/// The suggestion for one transaction.
struct bank_match {
  enum class basis { none, reference, name, amount, spelling };

  basis by = basis::none;
  std::size_t payer = 0; ///< an index into the payers, unless `by` is `none`
  std::vector<std::size_t> several{}; ///< the payers, if the line clearly names more than one
};

/// Matches by reference or invoice number, then by name, then by a reference or name with two
/// characters swapped, then by an amount that only one payer owes. An ambiguous line has no match.
/// Money paid out is never matched by its amount.
/// @returns one entry for each line
std::vector<bank_match> match_bank_lines(const std::vector<bank_line>& lines,
                                         const std::vector<bank_payer>& payers);

} // namespace touchline::league
