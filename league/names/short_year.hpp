// Years that are written with two digits.
#pragma once

namespace touchline::league {

/// The year that 0 to 99 stands for: 1970 to 2069.
constexpr int year_of_two_digits(int digits) noexcept {
  constexpr int first_year = 1970;
  constexpr int century = 100;
  return first_year + (digits + century - first_year % century) % century;
}

} // namespace touchline::league
