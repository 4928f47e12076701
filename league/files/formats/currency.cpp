#include "league/files/formats/currency.hpp"

#include <unicode/ucurr.h>
#include <unicode/unistr.h>

namespace touchline::league {

namespace {

/// The code itself if the currency has no symbol.
std::string currency_symbol(std::string_view currency) {
  const std::u16string code{currency.begin(), currency.end()};
  auto status = U_ZERO_ERROR;
  std::int32_t length = 0;
  const auto* symbol
    = ucurr_getName(code.c_str(), "en_GB", UCURR_SYMBOL_NAME, nullptr, &length, &status);
  if (status > U_ZERO_ERROR)
    return std::string{currency};
  std::string out;
  icu::UnicodeString{symbol, length}.toUTF8String(out);
  return out;
}

phrase grouped_digits(const std::string& digits) {
  auto at = ((digits.size() - 1) % 3) + 1;
  phrase out{digits.substr(0, at)};
  for (; at < digits.size(); at += 3)
    out
      = phrase("amount.thousands", "{high},{low}", {{"high", out}, {"low", digits.substr(at, 3)}});
  return out;
}

} // namespace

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

phrase currency_phrase(std::int64_t minor_units, std::string_view currency) {
  const auto digits = decimal_amount(minor_units, currency).substr(minor_units < 0 ? 1 : 0);
  const auto point = digits.find('.');
  auto number = grouped_digits(digits.substr(0, point));
  if (point != std::string::npos)
    number = phrase("amount.decimal", "{whole}.{fraction}",
                    {{"whole", number}, {"fraction", digits.substr(point + 1)}});
  const auto symbol = currency.empty() ? std::string{} : currency_symbol(currency);
  return phrase("amount.money", "{sign}{symbol}{is_code, select, true { } other {}}{number}",
                {{"sign", minor_units < 0 ? "-" : ""},
                 {"symbol", symbol},
                 {"is_code", !symbol.empty() && symbol == currency},
                 {"number", number}});
}

} // namespace touchline::league
