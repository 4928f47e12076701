// Recognises totals whose labels are in an unknown language, by their amounts.
#pragma once

#include "league/bank/bank_values.hpp"

#include <cstddef>
#include <span>
#include <vector>

namespace touchline::league::bank {

/// The lines of the totals of money in and money out at the end of a statement, and of the opening
/// and closing balances around them. Empty unless both totals add up.
std::vector<std::size_t> find_totals(std::span<const bank_line> lines);

/// The last line of money in, if it equals the sum of several others, or 0. That alone does not
/// make it a total, because clubs often pay multiples of one fee.
std::size_t find_possible_total(std::span<const bank_line> lines);

} // namespace touchline::league::bank
