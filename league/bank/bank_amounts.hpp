// Decides the value and direction of each transaction, from the whole statement.
#pragma once

#include "league/bank/bank_layout.hpp"
#include "league/bank/bank_table.hpp"
#include "league/files/formats/text_table.hpp"
#include "touchline/phrase.hpp"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace touchline::league::bank {

/// The amounts of the rows in minor units, with any warnings.
struct signed_amounts {
  std::vector<std::int64_t> values{};
  std::vector<phrase> notes{};
};

/// @param rows from select_transactions(); not empty
/// @param dates one for each row
outcome<signed_amounts> read_amounts(std::span<const table_row> rows,
                                     std::span<const std::string> dates, const layout& columns,
                                     int decimals);

} // namespace touchline::league::bank
