// Reads all dates of a statement in one order of day, month and year.
#pragma once

#include "league/bank/bank_table.hpp"
#include "league/bank/bank_values.hpp"
#include "league/files/formats/text_table.hpp"

#include <cstddef>
#include <span>
#include <string>
#include <vector>

namespace touchline::league::bank {

/// Asks for the order if more than one is plausible.
/// @param rows from select_transactions(); not empty
/// @returns YYYY-MM-DD for each row
outcome<std::vector<std::string>> read_dates(std::span<const table_row> rows, std::size_t column,
                                             const bank_options& options);

} // namespace touchline::league::bank
