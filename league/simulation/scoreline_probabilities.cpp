#include "league/simulation/scoreline_probabilities.hpp"

#include <algorithm>
#include <utility>

namespace touchline::league {

namespace {

using goal_weights = std::array<double, most_goals_of_a_side + 1>;

/// Poisson probabilities but for the factor e^-rate, which the normalization takes care of.
goal_weights poisson_weights(double rate) noexcept {
  goal_weights weights{};
  weights[0] = 1.0;
  for (std::size_t goals = 1; goals < weights.size(); ++goals)
    weights[goals] = weights[goals - 1] * rate / static_cast<double>(goals);
  return weights;
}

/// Dixon and Coles 1997, equation 4.2 for tau and the range of rho below it.
double correction(std::size_t home_goals, std::size_t away_goals, double home_rate,
                  double away_rate, double rho) noexcept {
  if (home_goals > 1 || away_goals > 1)
    return 1.0;
  const auto lowest = std::max(-1 / home_rate, -1 / away_rate);
  const auto highest = std::min(1 / (home_rate * away_rate), 1.0);
  const auto admissible = std::clamp(rho, lowest, highest);
  auto tau = 1.0;
  if (home_goals == 0 && away_goals == 0)
    tau = 1 - home_rate * away_rate * admissible;
  else if (home_goals == 0 && away_goals == 1)
    tau = 1 + home_rate * admissible;
  else if (home_goals == 1 && away_goals == 0)
    tau = 1 + away_rate * admissible;
  else if (home_goals == 1 && away_goals == 1)
    tau = 1 - admissible;
  return std::max(tau, 0.0);
}

} // namespace

scoreline_probabilities probabilities_of(double home_rate, double away_rate,
                                         double low_score_correction) noexcept {
  const auto home = poisson_weights(home_rate);
  const auto away = poisson_weights(away_rate);
  scoreline_probabilities exact{};
  auto total = 0.0;
  for (std::size_t cell = 0; cell < exact.size(); ++cell) {
    const auto [home_goals, away_goals] = std::pair{cell >> 4, cell & 0xf};
    exact[cell] = home[home_goals] * away[away_goals]
                  * correction(home_goals, away_goals, home_rate, away_rate, low_score_correction);
    total += exact[cell];
  }
  for (auto& probability : exact)
    probability /= total;
  return exact;
}

} // namespace touchline::league
