// Removes white space from both ends of a text.
#pragma once

#include <string_view>

namespace touchline {

/// The text without leading and trailing spaces, tabs and line feeds.
constexpr std::string_view trimmed(std::string_view text) noexcept {
  constexpr std::string_view spaces = " \t\n";
  const auto first = text.find_first_not_of(spaces);
  return first == std::string_view::npos
           ? text.substr(text.size())
           : text.substr(first, text.find_last_not_of(spaces) + 1 - first);
}

} // namespace touchline
