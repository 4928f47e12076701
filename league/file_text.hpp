#pragma once

// Texts as files have them: names, numbers, and how sentences quote them.

#include "text/trimmed.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league {

/// What is wrong with a name, as the rest of a sentence that begins with what it names; nothing if
/// it is good. A name is 1 to max_name_length code points of valid UTF-8 without control or
/// invisible characters.
std::optional<std::string> problem_of_name(std::string_view name);

/// A text as a sentence quotes it: in single quotes, shortened, without control characters.
std::string in_quotes(std::string_view text);

/// The first whole number in a text, such as 7 in "Matchday 7".
std::optional<int> number_in(std::string_view text) noexcept;

using touchline::trimmed;

/// What stands between any of the separators, without empty pieces.
std::vector<std::string_view> pieces_of(std::string_view text, std::string_view separators);

/// The number that a text is, digits only.
std::optional<int> whole_number(std::string_view text) noexcept;

/// Of ASCII, whatever the locale.
constexpr bool is_digit(char c) noexcept {
  return c >= '0' && c <= '9';
}

} // namespace touchline::league
