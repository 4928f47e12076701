// Writes amounts with their currency's number of decimals, as the web page does.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::league {

/// 2 for GBP and for an unknown ISO 4217 code, and 0 for JPY.
int currency_decimals(std::string_view currency);

/// "-12.50" for -1250 minor units of GBP.
std::string decimal_amount(std::int64_t minor_units, std::string_view currency);

/// "12.50 GBP".
std::string currency_text(std::int64_t minor_units, std::string_view currency);

} // namespace touchline::league
