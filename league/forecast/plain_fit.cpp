#include "league/forecast/plain_fit.hpp"

#include "league/simulation/exact_functions.hpp"

#include <algorithm>

namespace touchline::forecast {

namespace {

constexpr double half_life_days = 365;
constexpr double log_of_two = 0.693147180559945309417;
constexpr double average_matches = 6;
constexpr auto rounds = 10;

} // namespace

plain_fit::plain_fit(std::size_t clubs)
  : attack_(clubs, 1),
    defence_(clubs, 1),
    away_goals_{league::match_parameters{}.away_goals},
    home_advantage_{league::match_parameters{}.home_advantage},
    scored_(clubs),
    expected_(clubs) {
  // nop
}

void plain_fit::fit(std::span<const plain_match> matches, day_number today) {
  weights_.clear();
  for (const auto& match : matches)
    weights_.push_back(league::exponential((match.day - today) * log_of_two / half_life_days));
  for (auto round = 0; round < rounds && !matches.empty(); ++round)
    improve(matches);
}

/// One round of substitution: each number gets the value that makes expected and observed goals
/// equal.
void plain_fit::improve(std::span<const plain_match> matches) {
  const auto settle = [&](std::vector<double>& factors) {
    for (std::size_t club = 0; club < factors.size(); ++club)
      factors[club] = (scored_[club] + average_matches) / (expected_[club] + average_matches);
    std::fill(scored_.begin(), scored_.end(), 0.0);
    std::fill(expected_.begin(), expected_.end(), 0.0);
  };
  const auto home_goals = away_goals_ * home_advantage_;
  for (std::size_t i = 0; i < matches.size(); ++i) {
    const auto& match = matches[i];
    scored_[match.home] += weights_[i] * match.home_goals;
    scored_[match.away] += weights_[i] * match.away_goals;
    expected_[match.home] += weights_[i] * home_goals * defence_[match.away];
    expected_[match.away] += weights_[i] * away_goals_ * defence_[match.home];
  }
  settle(attack_);
  auto at_home = 0.0;
  auto away = 0.0;
  for (std::size_t i = 0; i < matches.size(); ++i) {
    const auto& match = matches[i];
    scored_[match.home] += weights_[i] * match.away_goals;
    scored_[match.away] += weights_[i] * match.home_goals;
    expected_[match.home] += weights_[i] * away_goals_ * attack_[match.away];
    expected_[match.away] += weights_[i] * home_goals * attack_[match.home];
    at_home += weights_[i] * match.home_goals;
    away += weights_[i] * match.away_goals;
  }
  settle(defence_);
  auto expected_at_home = 0.0;
  auto expected_away = 0.0;
  for (std::size_t i = 0; i < matches.size(); ++i) {
    const auto& match = matches[i];
    expected_at_home += weights_[i] * attack_[match.home] * defence_[match.away];
    expected_away += weights_[i] * attack_[match.away] * defence_[match.home];
  }
  // As if some average matches had been played before the first.
  const league::match_parameters usual;
  away_goals_ = (away + average_matches * usual.away_goals) / (expected_away + average_matches);
  home_advantage_ = (at_home + average_matches * usual.away_goals * usual.home_advantage)
                    / (expected_at_home + average_matches) / away_goals_;
}

league::goal_rates plain_fit::rates(std::size_t home, std::size_t away) const noexcept {
  const auto within
    = [](double rate) { return std::clamp(rate, league::min_goal_rate, league::max_goal_rate); };
  return {within(away_goals_ * home_advantage_ * attack_[home] * defence_[away]),
          within(away_goals_ * attack_[away] * defence_[home])};
}

} // namespace touchline::forecast
