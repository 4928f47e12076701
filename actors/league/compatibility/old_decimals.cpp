#include "actors/league/compatibility/old_decimals.hpp"

#include <algorithm>
#include <array>

namespace touchline::actors {

bool has_disputed_decimals(std::string_view currency) {
  // Chrome has none for the first four since CLDR 48. Firefox and Safari follow ISO 4217, which
  // gives decimals to the others.
  static constexpr auto disputed = std::to_array<std::string_view>(
    {"COP", "HUF", "IDR", "PKR", "AFN", "ALL", "IQD", "IRR", "KPW", "LAK", "LBP", "MGA", "MMK",
     "RSD", "SLL", "SOS", "SYP", "YER"});
  return std::ranges::contains(disputed, currency);
}

std::vector<std::string> currencies_to_check(const Treasury& records) {
  std::vector<std::string> out;
  if (records.settings().amounts_checked())
    return out;
  for (const auto& entry : records.entries())
    if (!entry.fixed_decimals() && has_disputed_decimals(entry.currency())
        && !std::ranges::contains(out, entry.currency()))
      out.push_back(entry.currency());
  return out;
}

} // namespace touchline::actors
