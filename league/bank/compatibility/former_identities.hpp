// The identities under which release 0.4.0 recorded a statement's lines.
#pragma once

#include "league/bank/bank_layout.hpp"
#include "league/bank/bank_values.hpp"

#include <cstddef>
#include <map>
#include <string>

namespace touchline::league::bank {

/// Gives the lines of one statement, in order, their former and misdated identities.
class former_identities {
public:
  /// `line` has its date and amount.
  void add(const table_row& row, const layout& columns, bank_line& line);

private:
  std::map<std::string, std::size_t> occurrences_;
};

/// Quotes within quotes joined some cells, which changed the identities of their lines.
/// @param unrepaired the same file as `statement`, read without repairing those quotes
void adopt_unrepaired_identities(const bank_statement& unrepaired, bank_statement& statement);

} // namespace touchline::league::bank
