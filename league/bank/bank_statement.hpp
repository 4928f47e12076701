// Reads the transactions of a bank statement, as a bank or a spreadsheet program saved it.
#pragma once

#include "league/bank/bank_values.hpp" // IWYU pragma: export

#include <string_view>

#include <tl/expected.hpp>

namespace touchline::league {

/// Reads CSV in any encoding, XLSX, ODS or an HTML table. If a date or an amount is in doubt, the
/// whole statement is refused.
tl::expected<bank_statement, bank_problem> read_bank_statement(std::string_view bytes,
                                                               const bank_options& options);

} // namespace touchline::league
