// Writes amounts with their currency's number of decimals, as the web page does.
#pragma once

#include "touchline/phrase.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace touchline::league {

/// 2 for GBP and for an unknown ISO 4217 code, and 0 for JPY.
int currency_decimals(std::string_view currency);

/// "-12.50" for -1250 minor units of GBP.
std::string decimal_amount(std::int64_t minor_units, std::string_view currency);

/// "12.50 GBP", for the command line and the shell.
std::string currency_text(std::int64_t minor_units, std::string_view currency);

/// "£1,200.00", or in German "1.200,00 £", for pages and emails.
phrase currency_phrase(std::int64_t minor_units, std::string_view currency);

/// The same for a message with the fields `minor_units` and `currency`.
std::string currency_text(const auto& amount) {
  return currency_text(amount.minor_units(), amount.currency());
}
phrase currency_phrase(const auto& amount) {
  return currency_phrase(amount.minor_units(), amount.currency());
}

} // namespace touchline::league
