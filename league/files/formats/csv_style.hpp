#pragma once

// How the spreadsheet programs of a country expect CSV.

#include <optional>
#include <string>
#include <string_view>

namespace touchline::league {

struct csv_style {
  char separator = ',';
  char decimal_sign = '.';
  /// Of the headings, such as "de".
  std::string language = {};
};

/// The style of a country, named with a language as browsers do, "de-AT", or alone, "AT". Nothing
/// for what cannot be such a name; a country that nobody knows has points and commas.
std::optional<csv_style> csv_style_of(std::string_view locale);

} // namespace touchline::league
