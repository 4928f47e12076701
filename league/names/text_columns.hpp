#pragma once

// Columns of plain text.

#include <cstddef>
#include <string>
#include <string_view>

namespace touchline::league {

/// How many characters a text in UTF-8 has.
std::size_t width_of(std::string_view text) noexcept;

/// The text with spaces behind it, or before it, up to a width in characters.
std::string aligned_left(std::string_view text, std::size_t width);
std::string aligned_right(std::string_view text, std::size_t width);

/// A number with so many digits after the point.
std::string fixed(double number, int digits);

} // namespace touchline::league
