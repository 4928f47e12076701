#pragma once

// The chances of the three ways in which a match can end, and how good they were.

#include "league/rules/table.hpp"
#include "league/simulation/match_model.hpp"
#include "league/simulation/scoreline_probabilities.hpp"

namespace touchline::forecast {

/// Dixon and Coles' correction for low scores, as the strengths that are learned need it.
inline constexpr double low_score_correction = -0.1;

/// Probabilities, which add up to 1.
struct match_odds {
  double home = 0;
  double draw = 0;
  double away = 0;
};

/// The chances of all scorelines for these expected goals.
league::scoreline_probabilities scorelines_for(const league::goal_rates& rates,
                                               double correction = low_score_correction) noexcept;

/// The odds that these scorelines have together.
match_odds odds_of(const league::scoreline_probabilities& scorelines) noexcept;

/// Half of the squared distances between what was said and what happened, for a home win and for no
/// defeat at home: 0 is perfect. Epstein, "A scoring system for probability forecasts of ranked
/// categories", Journal of Applied Meteorology 8, 1969.
double ranked_probability_score(const match_odds& said, const league::result& happened) noexcept;

/// Minus the natural logarithm of the probability that was given to what happened.
double log_loss(const match_odds& said, const league::result& happened) noexcept;

} // namespace touchline::forecast
