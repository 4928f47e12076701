#include "league/files/formats/csv_style.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <string>

#include <unicode/uloc.h>
#include <unicode/unum.h>

namespace touchline::league {

namespace {

constexpr std::size_t longest_name = 32;

bool is_upper(char c) {
  return c >= 'A' && c <= 'Z';
}

bool may_be_in_name(char c) {
  return is_upper(c) || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
}

/// With the language that most people of a country speak, when there is none.
std::string whole_name(std::string_view locale) {
  if (!std::ranges::all_of(locale, is_upper))
    return std::string{locale};
  std::array<char, ULOC_FULLNAME_CAPACITY> out{};
  UErrorCode status = U_ZERO_ERROR;
  uloc_addLikelySubtags(("und_" + std::string{locale}).c_str(), out.data(),
                        static_cast<int32_t>(out.size()), &status);
  return U_SUCCESS(status) ? std::string{out.data()} : std::string{locale};
}

} // namespace

std::optional<csv_style> csv_style_of(std::string_view locale) {
  if (locale.empty() || locale.size() > longest_name
      || !std::ranges::all_of(locale, may_be_in_name))
    return std::nullopt;
  const auto name = whole_name(locale);
  UErrorCode status = U_ZERO_ERROR;
  const std::unique_ptr<UNumberFormat, void (*)(UNumberFormat*)> numbers{
    unum_open(UNUM_DECIMAL, nullptr, 0, name.c_str(), nullptr, &status),
    [](UNumberFormat* x) { unum_close(x); }};
  std::array<UChar, 8> sign{};
  if (U_SUCCESS(status))
    unum_getSymbol(numbers.get(), UNUM_DECIMAL_SEPARATOR_SYMBOL, sign.data(),
                   static_cast<int32_t>(sign.size()), &status);
  csv_style out;
  if (U_SUCCESS(status) && sign[0] == u',')
    out = {';', ','};
  out.language = name.substr(0, name.find_first_of("-_"));
  std::array<char, ULOC_COUNTRY_CAPACITY> country{};
  uloc_getCountry(name.c_str(), country.data(), static_cast<int32_t>(country.size()), &status);
  // They write 1.5 and separate with semicolons all the same.
  for (const std::string_view other : {"CH", "LI"})
    if (country.data() == other)
      out.separator = ';';
  return out;
}

} // namespace touchline::league
