#pragma once

// Texts as files have them: names, numbers, and how sentences quote them.

#include "league/files/formats/unicode_text.hpp"
#include "text/trimmed.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::league {

enum class name_fault : std::uint8_t {
  none,
  empty,
  too_long,
  hidden_characters,
  error_value,
  no_letter_or_digit
};

/// A name is 1 to max_name_length code points of valid UTF-8 without control or invisible
/// characters, other than the joiners that Persian, Indian scripts and emoji need. It is never a
/// spreadsheet's error value. name_problem() of file_errors.hpp puts a fault into words.
name_fault fault_of_name(std::string_view name);

inline bool is_valid_name(std::string_view name) {
  return fault_of_name(name) == name_fault::none;
}

/// Whether a cell shows a formula's error, in any language: `#N/A`, `#REF!`, `#WERT!`, `Err:502`.
/// In a column that is used, it is a fault of its row, which name_problem() puts into words.
bool is_error_value(std::string_view cell);

/// The length of a UTF-8 text in code points.
std::size_t code_points(std::string_view text) noexcept;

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
