// Before release 0.5.0, the page took a currency's number of decimals from the browser. Where that
// differed from the server's, amounts were stored 100 or 1,000 times too large or too small.
#pragma once

#include "messages/league/money/treasury.pb.h"

#include <string>
#include <string_view>
#include <vector>

namespace touchline::actors {

/// Whether any browser's number of decimals for this currency differs from the server's.
bool has_disputed_decimals(std::string_view currency);

/// The currencies in which the league has such entries, unless the treasurer has checked them.
std::vector<std::string> currencies_to_check(const Treasury& records);

} // namespace touchline::actors
