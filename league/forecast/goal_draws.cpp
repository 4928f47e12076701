#include "league/forecast/goal_draws.hpp"

#include "league/simulation/exact_functions.hpp"

#include <algorithm>
#include <cassert>
#include <cmath>

namespace touchline::forecast {

log_rate::log_rate(double logarithm) noexcept
  : steps_{
    static_cast<std::int32_t>(std::floor(logarithm * (steps_per_level * levels_per_unit) + 0.5))} {
  // nop
}

goal_draws::goal_draws(double correction) {
  constexpr auto per_unit = static_cast<double>(log_rate::levels_per_unit);
  assert(correction <= 0 && correction * league::max_goal_rate > -1);
  lowest_
    = static_cast<std::int32_t>(std::ceil(league::logarithm(league::min_goal_rate) * per_unit));
  const auto highest
    = static_cast<std::int32_t>(std::floor(league::logarithm(league::max_goal_rate) * per_unit));
  // A level stands for the rates up to the next one, and is their middle.
  for (auto level = lowest_; level < highest; ++level)
    levels_.push_back(level_for(league::exponential((level + 0.5) / per_unit), correction));
}

goal_draws::rate_level goal_draws::level_for(double rate, double correction) {
  constexpr auto size = league::max_drawn_goals + 1;
  constexpr auto column_height = std::int64_t{1} << height_bits;
  constexpr auto whole = column_height * size;
  std::array<double, size> exact{};
  auto weight = 1.0;
  auto total = 0.0;
  for (std::uint32_t goals = 0; goals < size; ++goals) {
    exact[goals] = weight;
    total += weight;
    weight *= rate / (goals + 1);
  }
  std::array<std::int64_t, size> weights{};
  auto rest = whole;
  for (std::uint32_t goals = 0; goals < size; ++goals) {
    weights[goals] = std::llround(exact[goals] / total * static_cast<double>(whole));
    rest -= weights[goals];
  }
  *std::max_element(weights.begin(), weights.end()) += rest;

  rate_level made;
  made.corrected = static_cast<std::uint32_t>(std::lround(-correction * rate * 0x1.0p16));
  // The columns are as many as the numbers of goals and are filled one after the other: the poorest
  // number gets its column's rest from the richest.
  std::array<bool, size> is_done{};
  for (std::uint32_t column = 0; column < size; ++column) {
    std::uint32_t poorest = size;
    std::uint32_t richest = size;
    for (std::uint32_t goals = 0; goals < size; ++goals) {
      if (is_done[goals])
        continue;
      if (poorest == size || weights[goals] < weights[poorest])
        poorest = goals;
      if (richest == size || weights[goals] >= weights[richest])
        richest = goals;
    }
    is_done[poorest] = true;
    const auto own = std::min(weights[poorest], column_height);
    made.columns[poorest] = static_cast<std::uint32_t>(own) << 4U | richest;
    weights[richest] -= column_height - own;
  }
  return made;
}

} // namespace touchline::forecast
