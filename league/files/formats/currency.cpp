#include "league/files/formats/currency.hpp"

#include <unicode/ucurr.h>

namespace touchline::league {

int currency_decimals(std::string_view currency) {
  const std::u16string code{currency.begin(), currency.end()};
  auto status = U_ZERO_ERROR;
  const auto digits = ucurr_getDefaultFractionDigits(code.c_str(), &status);
  return status > U_ZERO_ERROR ? 2 : digits;
}

std::string decimal_amount(std::int64_t minor_units, std::string_view currency) {
  const auto decimals = static_cast<std::size_t>(currency_decimals(currency));
  const std::size_t sign = minor_units < 0 ? 1 : 0;
  auto text = std::to_string(minor_units);
  if (decimals == 0)
    return text;
  while (text.size() - sign <= decimals)
    text.insert(sign, 1, '0');
  return text.insert(text.size() - decimals, 1, '.');
}

std::string currency_text(std::int64_t minor_units, std::string_view currency) {
  return decimal_amount(minor_units, currency).append(" ").append(currency);
}

} // namespace touchline::league
