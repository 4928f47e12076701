#include "league/names/text_columns.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

namespace touchline::league {

namespace {

std::string spaces_up_to(std::string_view text, std::size_t width) {
  return std::string(width - std::min(width, width_of(text)), ' ');
}

} // namespace

std::size_t width_of(std::string_view text) noexcept {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char byte) {
    return (static_cast<unsigned char>(byte) & 0xc0U) != 0x80U;
  }));
}

std::string aligned_left(std::string_view text, std::size_t width) {
  return std::string{text} + spaces_up_to(text, width);
}

std::string aligned_right(std::string_view text, std::size_t width) {
  return spaces_up_to(text, width) + std::string{text};
}

std::string fixed(double number, int digits) {
  std::array<char, 400> text{};
  std::snprintf(text.data(), text.size(), "%.*f", digits, number);
  return text.data();
}

} // namespace touchline::league
