#include "league/simulation/exact_functions.hpp"

#include <cfloat>
#include <cmath>
#include <limits>

namespace touchline::league {

// Wider intermediate results would round differently from one machine to the next.
static_assert(std::numeric_limits<double>::is_iec559 && FLT_EVAL_METHOD == 0);

// A Taylor series at x / 512, squared nine times.
double exponential(double x) noexcept {
  const auto small = x / 512;
  auto result = 1.0;
  for (auto degree = 8; degree > 0; --degree)
    result = 1.0 + result * small / degree;
  for (auto squaring = 0; squaring < 9; ++squaring)
    result *= result;
  return result;
}

// x = m * 2^e with m near 1, and log m = 2 artanh((m - 1) / (m + 1)), whose series ends early.
double logarithm(double x) noexcept {
  constexpr auto log_of_two = 0.693147180559945309417;
  constexpr auto root_of_half = 0.70710678118654752440;
  auto exponent = 0;
  auto mantissa = std::frexp(x, &exponent);
  if (mantissa < root_of_half) {
    mantissa *= 2;
    --exponent;
  }
  const auto ratio = (mantissa - 1) / (mantissa + 1);
  auto sum = 0.0;
  for (auto degree = 19; degree > 0; degree -= 2)
    sum = sum * (ratio * ratio) + 1.0 / degree;
  return 2 * ratio * sum + exponent * log_of_two;
}

} // namespace touchline::league
