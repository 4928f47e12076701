#include "league/forecast/cup_strengths.hpp"

#include "league/cups/extra_time.hpp"
#include "league/forecast/forecaster.hpp"
#include "league/simulation/exact_functions.hpp"

#include <algorithm>
#include <optional>

namespace touchline::forecast {

namespace {

/// How far a cup's scoring rate may be from the divisions', as the variance of its logarithm.
constexpr double cup_goals_variance = 0.04;

/// A cup's team as its division knows it.
struct division_member {
  /// Relative to the division's average.
  club_level level;
  int tier = 1;
  league_level division;
};

/// Adds the members of one division that play in the cup.
void add_members(const dated_season& season, const placed_season& placed,
                 const club_strengths& known, std::span<const std::string> keys,
                 std::vector<std::optional<division_member>>& members) {
  std::vector<club_level> levels;
  club_level average;
  for (const auto club : placed.clubs) {
    const auto& level
      = levels.emplace_back(known.level_of(club, season.start_year).value_or(club_level{}));
    average.strength += level.strength / static_cast<double>(placed.clubs.size());
    average.openness += level.openness / static_cast<double>(placed.clubs.size());
  }
  auto division = known.level_of_league();
  division.goals += 2 * average.openness;
  for (std::size_t team = 0; team < levels.size(); ++team) {
    const auto key = std::ranges::find(keys, season.teams[team].key);
    if (key == keys.end())
      continue;
    const auto& level = levels[team];
    members[static_cast<std::size_t>(key - keys.begin())] = division_member{
      {level.strength - average.strength, level.variance, level.openness - average.openness},
      season.tier,
      division};
  }
}

std::vector<std::optional<division_member>> find_members(std::span<const dated_season> seasons,
                                                         std::span<const std::size_t> current,
                                                         std::span<const std::string> keys) {
  const auto history = join_seasons(seasons);
  forecaster learned{seasons, history};
  learned.learn_before(unknown_day);
  std::vector<std::optional<division_member>> members(keys.size());
  for (std::size_t i = 0; i < history.seasons.size(); ++i) {
    const auto& placed = history.seasons[i];
    // An early day lets no time pass: the strengths are those after the latest result.
    if (std::ranges::find(current, placed.season) != current.end())
      add_members(seasons[placed.season], placed, learned.strengths(i, 0), keys, members);
  }
  return members;
}

/// The average over the teams that have a division, or a new league's if none has one.
league_level average_division(std::span<const std::optional<division_member>> members) {
  league_level sum{0, 0, 0};
  auto count = 0.0;
  for (const auto& member : members) {
    if (!member)
      continue;
    sum.goals += member->division.goals;
    sum.home_advantage += member->division.home_advantage;
    sum.spread += member->division.spread;
    ++count;
  }
  if (count > 0)
    return {sum.goals / count, sum.home_advantage / count, sum.spread / count};
  club_strengths unknown{1, 1};
  unknown.begin_season({}, 0);
  return unknown.level_of_league();
}

/// The first and the negated second derivative of a log-likelihood.
struct likelihood_slope {
  double gradient = 0;
  double curvature = 0;

  /// Newton's step, limited so that a freak score cannot make it overshoot.
  double step() const {
    constexpr double longest = 0.5;
    return std::clamp(gradient / curvature, -longest, longest);
  }
};

league::goal_rates rates_in(const cup_strengths& now, const played_cup_match& match) {
  const auto& home = now.teams[match.home];
  const auto& away = now.teams[match.away];
  const auto both = now.goals_level + home.openness + away.openness;
  const auto lead = home.strength - away.strength + (match.is_neutral ? 0 : now.home_advantage / 2);
  const auto length = match.had_extra_time ? 1 + cups::extra_time_share : 1;
  const auto rate = [length](double logarithm) {
    constexpr double highest = 4;
    return length * league::exponential(std::clamp(logarithm, -highest, highest));
  };
  return {rate(both + lead), rate(both - lead)};
}

} // namespace

cup_strengths strengths_from_divisions(std::span<const dated_season> seasons,
                                       std::span<const std::size_t> current,
                                       std::span<const std::string> keys) {
  const auto members = find_members(seasons, current, keys);
  const auto average = average_division(members);
  auto lowest_tier = 1;
  for (const auto& member : members)
    if (member)
      lowest_tier = std::max(lowest_tier, member->tier);
  const auto deviation = guest_deviation * average.spread;
  cup_strengths out{average.goals, average.home_advantage, {}};
  for (const auto& member : members) {
    auto& level
      = out.teams.emplace_back(member ? member->level : club_level{0, deviation * deviation, 0});
    if (member)
      level.strength += (lowest_tier - member->tier) * tier_allowance * average.spread;
  }
  return out;
}

cup_strengths with_cup_results(const cup_strengths& before,
                               std::span<const played_cup_match> matches) {
  constexpr int sweeps = 20;
  std::vector<std::vector<const played_cup_match*>> matches_of(before.teams.size());
  for (const auto& match : matches) {
    matches_of[match.home].push_back(&match);
    matches_of[match.away].push_back(&match);
  }
  auto now = before;
  for (int sweep = 0; sweep < sweeps; ++sweep) {
    likelihood_slope scoring{(before.goals_level - now.goals_level) / cup_goals_variance,
                             1 / cup_goals_variance};
    for (const auto& match : matches) {
      const auto rates = rates_in(now, match);
      scoring.gradient += match.home_goals + match.away_goals - rates.home - rates.away;
      scoring.curvature += rates.home + rates.away;
    }
    now.goals_level += scoring.step();
    for (std::size_t team = 0; team < now.teams.size(); ++team) {
      const auto& prior = before.teams[team];
      auto& level = now.teams[team];
      if (prior.variance <= 0)
        continue;
      likelihood_slope own{(prior.strength - level.strength) / prior.variance, 1 / prior.variance};
      for (const auto* match : matches_of[team]) {
        const auto rates = rates_in(now, *match);
        const auto surprise = (match->home_goals - rates.home) - (match->away_goals - rates.away);
        own.gradient += match->home == team ? surprise : -surprise;
        own.curvature += rates.home + rates.away;
      }
      level.strength += own.step();
      level.variance = 1 / own.curvature;
    }
  }
  return now;
}

} // namespace touchline::forecast
