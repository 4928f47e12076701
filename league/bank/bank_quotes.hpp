// Repairs the CSV of banks that do not double the quotation marks within a quoted cell.
#pragma once

#include <string>
#include <string_view>

namespace touchline::league::bank {

/// Turns `"UAB "Ash""` into `"UAB ""Ash"""`. Valid cells stay as they are.
std::string with_inner_quotes_doubled(std::string_view text, char separator);

} // namespace touchline::league::bank
