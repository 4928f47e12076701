#pragma once

#include <array>
#include <cstddef>

namespace touchline::league {

/// Scorelines have this many goals of each side at most.
inline constexpr std::size_t most_goals_of_a_side = 15;

/// The probability of each scoreline, at the place `home goals * 16 + away goals`.
using scoreline_probabilities
  = std::array<double, (most_goals_of_a_side + 1) * (most_goals_of_a_side + 1)>;

/// The probabilities of Dixon and Coles for these expected goals, each from 0.05 to 6. A correction
/// outside the range that the paper allows for them, where a probability would be negative, is
/// taken back to the end of that range.
scoreline_probabilities probabilities_of(double home_rate, double away_rate,
                                         double low_score_correction) noexcept;

} // namespace touchline::league
