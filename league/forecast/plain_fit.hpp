#pragma once

// The match model as it is, fitted by weighted maximum likelihood: what a forecast has to be better
// than.

#include "league/forecast/dated_season.hpp"
#include "league/simulation/match_model.hpp"

#include <cstddef>
#include <span>
#include <vector>

namespace touchline::forecast {

/// A result for the fit.
struct plain_match {
  day_number day = 0;
  std::size_t home = 0;
  std::size_t away = 0;
  double home_goals = 0;
  double away_goals = 0;
};

/// Dixon and Coles' model with an attack and a defence for each club, and results that weigh half
/// after a year ("Modelling association football scores and inefficiencies in the football betting
/// market", Applied Statistics 46, 1997). Each club has six average matches besides its own, so
/// that one with few results is near the average.
class plain_fit {
public:
  explicit plain_fit(std::size_t clubs);

  /// Fits it to these matches. Begins where the last fit ended.
  void fit(std::span<const plain_match> matches, day_number today);

  league::goal_rates rates(std::size_t home, std::size_t away) const noexcept;

private:
  void improve(std::span<const plain_match> matches);

  std::vector<double> attack_;
  std::vector<double> defence_; ///< factor on the goals of its opponents
  double away_goals_;
  double home_advantage_;
  std::vector<double> weights_;
  std::vector<double> scored_;
  std::vector<double> expected_;
};

} // namespace touchline::forecast
