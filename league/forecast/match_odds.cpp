#include "league/forecast/match_odds.hpp"

#include "league/simulation/exact_functions.hpp"

#include <algorithm>

namespace touchline::forecast {

league::scoreline_probabilities scorelines_for(const league::goal_rates& rates,
                                               double correction) noexcept {
  return league::probabilities_of(rates.home, rates.away, correction);
}

match_odds odds_of(const league::scoreline_probabilities& scorelines) noexcept {
  match_odds odds;
  for (std::size_t cell = 0; cell < scorelines.size(); ++cell) {
    const auto home_goals = cell >> 4U;
    const auto away_goals = cell & 0xfU;
    auto& sum = home_goals > away_goals   ? odds.home
                : home_goals < away_goals ? odds.away
                                          : odds.draw;
    sum += scorelines[cell];
  }
  return odds;
}

double ranked_probability_score(const match_odds& said, const league::result& happened) noexcept {
  const auto home_won = happened.home_goals > happened.away_goals ? 1.0 : 0.0;
  const auto home_did_not_lose = happened.home_goals >= happened.away_goals ? 1.0 : 0.0;
  const auto first = said.home - home_won;
  const auto second = said.home + said.draw - home_did_not_lose;
  return (first * first + second * second) / 2;
}

double log_loss(const match_odds& said, const league::result& happened) noexcept {
  constexpr auto least = 1e-12;
  const auto chance = happened.home_goals > happened.away_goals   ? said.home
                      : happened.home_goals < happened.away_goals ? said.away
                                                                  : said.draw;
  return -league::logarithm(std::max(chance, least));
}

} // namespace touchline::forecast
