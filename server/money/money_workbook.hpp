// A league's club accounts as a spreadsheet.
#pragma once

#include "server/money/league_money.hpp"
#include "text/translation.hpp"

#include <string>

namespace touchline::server {

/// An XLSX file with a row for each team's share of each entry in the period. A club's first row
/// is its opening balance, so that the amounts add up to what is owed at the end.
std::string money_workbook(const league_money& money, const money_period& period,
                           const translation& language);

} // namespace touchline::server
