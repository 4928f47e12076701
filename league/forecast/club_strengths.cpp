#include "league/forecast/club_strengths.hpp"

#include "league/simulation/exact_functions.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace touchline::forecast {

namespace {

using league::exponential;

/// A number's expected value and standard deviation before anything is known.
struct prior {
  double mean;
  double spread;
};

// How professional leagues are, and how fast they change. Fitted to the German and Spanish leagues
// of 2010-11 to 2025-26 by what they forecast best; the scores hardly change when one of them is a
// third larger or smaller. Strengths are logarithms of goals.
constexpr prior first_goals_level{0.27, 0.1};
constexpr prior first_home_advantage{0.25, 0.06};
constexpr prior first_strength{0, 0.2};
constexpr prior first_openness{0, 0.08};
constexpr prior first_own_ground{0, 0.08};

/// Clubs that nobody knows begin below the average of a first division. Further down some come from
/// above.
constexpr prior first_division_entry{-0.2, 0.05};
constexpr prior lower_division_entry{0, 0.05};
constexpr double entry_spread = 0.13;

/// Clubs that come from another tier: what that tier is worth, which differs between countries and
/// is learned from them, and how much of the distance from its average they keep.
constexpr prior promotion_step{-0.27, 0.08};
constexpr prior relegation_step{0.32, 0.08};
constexpr double kept_between_tiers = 0.65;
constexpr double tier_change_spread = 0.1;

/// Changes from one season to the next, as standard deviations, and what remains of a peculiarity.
constexpr double summer_strength = 0.07;
constexpr double summer_openness = 0.03;
constexpr double summer_league = 0.01;
constexpr double kept_peculiarity = 0.9;

/// Changes from one day to the next, as variances.
constexpr double daily_strength = 3e-6;
constexpr double daily_openness = 1e-6;
constexpr double daily_goals_level = 1e-6;
constexpr double daily_home_advantage = 5e-7;

/// The exponential function is good for twice this.
constexpr double highest_log_rate = 4;

constexpr double square(double x) noexcept {
  return x * x;
}

} // namespace

league::goal_rates goal_expectation::rates() const noexcept {
  const auto rate = [](double mean, double variance) {
    const auto value
      = exponential(std::clamp(mean + variance / 2, -highest_log_rate, highest_log_rate));
    return std::clamp(value, league::min_goal_rate, league::max_goal_rate);
  };
  return {rate(home, home_variance), rate(away, away_variance)};
}

club_strengths::club_strengths(int tier, double spread) : tier_{tier}, spread_{spread} {
  // nop
}

void club_strengths::begin_season(std::span<const entrant> clubs, int start_year) {
  const auto years = std::max(start_year - season_.value_or(start_year), 1);
  const auto before = clubs_;
  const auto is_first = !season_;
  keep_clubs(clubs);
  if (is_first)
    begin_league();
  for (std::size_t team = 0; team < clubs.size(); ++team) {
    const auto place = place_of(team);
    const auto stays = std::find(before.begin(), before.end(), clubs[team].club) != before.end();
    if (stays)
      change_over_summer(place, years);
    else
      enter(place, clubs[team]);
  }
  for (const auto number : {goals_level, home_advantage})
    covariance(number, number) += years * square(summer_league);
  season_ = start_year;
}

void club_strengths::begin_league() {
  const auto entry = tier_ == 1 ? first_division_entry : lower_division_entry;
  mean_[goals_level] = first_goals_level.mean;
  mean_[home_advantage] = first_home_advantage.mean;
  covariance(goals_level, goals_level) = square(first_goals_level.spread * spread_);
  covariance(home_advantage, home_advantage) = square(first_home_advantage.spread);
  for (const auto& [number, known] :
       {std::pair{entry_level, entry}, std::pair{step_up, promotion_step},
        std::pair{step_down, relegation_step}}) {
    mean_[number] = known.mean * spread_;
    covariance(number, number) = square(known.spread * spread_);
  }
}

/// Gives the clubs the places that they have in the new season, and what was known of them.
void club_strengths::keep_clubs(std::span<const entrant> clubs) {
  std::vector<std::pair<std::size_t, std::size_t>> moved; // from, to
  if (season_)
    for (std::size_t number = 0; number < of_league; ++number)
      moved.emplace_back(number, number);
  for (std::size_t old = 0; old < clubs_.size(); ++old) {
    const auto stays = std::find_if(clubs.begin(), clubs.end(),
                                    [&](const entrant& club) { return club.club == clubs_[old]; });
    if (stays == clubs.end()) {
      departed_.push_back({clubs_[old], *season_, level_at(old)});
      continue;
    }
    const auto team = static_cast<std::size_t>(stays - clubs.begin());
    for (std::size_t number = 0; number < of_club; ++number)
      moved.emplace_back(place_of(old) + number, place_of(team) + number);
  }
  const auto size = place_of(clubs.size());
  std::vector<double> mean(size);
  std::vector<double> covariances(size * size);
  for (const auto& [from, to] : moved) {
    mean[to] = mean_[from];
    for (const auto& [other_from, other_to] : moved)
      covariances[to * size + other_to] = covariance(from, other_from);
  }
  size_ = size;
  mean_ = std::move(mean);
  covariance_ = std::move(covariances);
  row_.resize(size);
  clubs_.clear();
  for (const auto& club : clubs)
    clubs_.push_back(club.club);
}

void club_strengths::change_over_summer(std::size_t place, int years) {
  covariance(place, place) += years * square(summer_strength * spread_);
  constexpr auto new_ground = square(first_own_ground.spread) * (1 - square(kept_peculiarity));
  for (const auto& [number, change] :
       {std::pair{place + openness, square(summer_openness * spread_)},
        std::pair{place + own_ground, new_ground}}) {
    mean_[number] *= kept_peculiarity;
    for (std::size_t other = 0; other < size_; ++other)
      covariance(number, other) *= kept_peculiarity;
    for (std::size_t other = 0; other < size_; ++other)
      covariance(other, number) *= kept_peculiarity;
    covariance(number, number) += change;
  }
}

void club_strengths::enter(std::size_t place, const entrant& club) {
  covariance(place + openness, place + openness) = square(first_openness.spread * spread_);
  covariance(place + own_ground, place + own_ground) = square(first_own_ground.spread);
  if (!season_) {
    covariance(place, place) = square(first_strength.spread * spread_);
    return;
  }
  // As good as those turned out to be that came the same way before it.
  const auto from_tier = club.tiers_up > 0 ? step_up : step_down;
  const auto way = club.known ? from_tier : entry_level;
  const auto steps = club.known ? std::abs(club.tiers_up) : 1;
  mean_[place] = steps * mean_[way];
  for (std::size_t other = 0; other < size_; ++other)
    if (other != place)
      covariance(place, other) = covariance(other, place) = steps * covariance(way, other);
  covariance(place, place) = square(steps) * covariance(way, way);
  if (!club.known) {
    covariance(place, place) += square(entry_spread * spread_);
    return;
  }
  mean_[place] += kept_between_tiers * club.known->strength;
  mean_[place + openness] = kept_between_tiers * club.known->openness;
  covariance(place, place)
    += square(kept_between_tiers) * club.known->variance + square(tier_change_spread * spread_);
}

void club_strengths::move_to(day_number day) {
  // Over the summer the new season has changed them.
  constexpr day_number longest = 40;
  const auto passed = std::clamp<day_number>(day - day_.value_or(day), 0, longest);
  day_ = std::max(day, day_.value_or(day));
  if (passed == 0)
    return;
  covariance(goals_level, goals_level) += passed * daily_goals_level;
  covariance(home_advantage, home_advantage) += passed * daily_home_advantage;
  for (std::size_t team = 0; team < clubs_.size(); ++team) {
    const auto place = place_of(team);
    covariance(place, place) += passed * daily_strength * square(spread_);
    covariance(place + openness, place + openness) += passed * daily_openness * square(spread_);
  }
}

club_strengths::goal_terms club_strengths::terms_of(league::team_index home,
                                                    league::team_index away,
                                                    bool for_home) noexcept {
  const auto side = for_home ? 1.0 : -1.0;
  const auto host = place_of(home);
  const auto visitor = place_of(away);
  return {{{goals_level, 1},
           {home_advantage, side / 2},
           {host + strength, side},
           {visitor + strength, -side},
           {host + openness, 1},
           {visitor + openness, 1},
           {host + own_ground, side / 2}}};
}

double club_strengths::mean_of(const goal_terms& terms) const noexcept {
  auto sum = 0.0;
  for (const auto& [number, weight] : terms)
    sum += weight * mean_[number];
  return sum;
}

double club_strengths::variance_of(const goal_terms& terms) const noexcept {
  auto sum = 0.0;
  for (const auto& a : terms)
    for (const auto& b : terms)
      sum += a.weight * b.weight * covariance(a.number, b.number);
  return sum;
}

goal_expectation club_strengths::expect(league::team_index home, league::team_index away) const {
  const auto scored = terms_of(home, away, true);
  const auto conceded = terms_of(home, away, false);
  return {mean_of(scored), mean_of(conceded), variance_of(scored), variance_of(conceded)};
}

void club_strengths::learn(const league::result& played) {
  learn_goals(terms_of(played.home, played.away, true), played.home_goals);
  learn_goals(terms_of(played.home, played.away, false), played.away_goals);
}

/// The likeliest logarithm of the rate after these goals, by Newton's method, and from it how much
/// each number moves that has to do with it.
void club_strengths::learn_goals(const goal_terms& terms, double goals) {
  constexpr auto close_enough = 1e-9;
  constexpr auto most_steps = 16;
  const auto expected = std::clamp(mean_of(terms), -highest_log_rate, highest_log_rate);
  const auto variance = variance_of(terms);
  auto found = expected;
  auto rate = exponential(found);
  for (auto step = 0; step < most_steps; ++step) {
    const auto move = (goals - rate - (found - expected) / variance) / (rate + 1 / variance);
    found += std::clamp(move, -1.0, 1.0);
    rate = exponential(found);
    if (std::abs(move) < close_enough)
      break;
  }
  const auto remaining = variance / (1 + variance * rate);
  evidence_ += goals * found - rate - square(found - expected) / (2 * variance)
               + league::logarithm(remaining / variance) / 2;

  std::fill(row_.begin(), row_.end(), 0.0);
  for (const auto& [number, weight] : terms) {
    const auto* from = &covariance_[number * size_];
    for (std::size_t i = 0; i < size_; ++i)
      row_[i] += weight * from[i];
  }
  const auto shift = (found - expected) / variance;
  const auto gained = (variance - remaining) / square(variance);
  for (std::size_t i = 0; i < size_; ++i) {
    mean_[i] += shift * row_[i];
    const auto share = gained * row_[i];
    auto* to = &covariance_[i * size_];
    for (std::size_t j = 0; j < size_; ++j)
      to[j] -= share * row_[j];
  }
}

club_level club_strengths::level_at(std::size_t team) const noexcept {
  const auto place = place_of(team);
  return {mean_[place], covariance(place, place), mean_[place + openness]};
}

std::optional<club_level> club_strengths::level_of(std::size_t club, int year) const {
  if (season_ == year) {
    const auto found = std::find(clubs_.begin(), clubs_.end(), club);
    if (found != clubs_.end())
      return level_at(static_cast<std::size_t>(found - clubs_.begin()));
  }
  const auto left = std::find_if(departed_.rbegin(), departed_.rend(), [&](const departed& x) {
    return x.club == club && x.year == year;
  });
  return left == departed_.rend() ? std::nullopt : std::optional{left->level};
}

} // namespace touchline::forecast
