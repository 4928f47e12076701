#include "league/cups/tournament.hpp"

#include "league/cups/groups.hpp"

#include <algorithm>
#include <numeric>
#include <vector>

namespace touchline::cups {

namespace {

/// All pitches kick off together, in periods of one match and one changeover.
class tournament_planner {
public:
  tournament_planner(const cup_format& format, const bracket& now, const tournament_rules& rules)
    : format_{format},
      now_{now},
      rules_{rules},
      period_{std::max(rules.match_minutes + rules.changeover_minutes, 1)},
      gap_{static_cast<std::size_t>(
        std::max((rules.match_minutes + rules.rest_minutes + period_ - 1) / period_, 1))},
      last_period_(format.rounds.size()) {}

  tournament_timetable plan() && {
    const auto final_round = main_rounds(format_) - 1;
    for (const auto round : in_playing_order()) {
      std::size_t start = 0;
      for (const auto source : source_rounds(format_, round))
        start = std::max(start, last_period_[source] + gap_);
      // The day ends with the final.
      if (round == final_round && !booked_.empty())
        start = std::max(start, booked_.size() - 1);
      if (format_.rounds[round].has_groups())
        plan_groups(round, start);
      else
        for (std::size_t tie = 0; tie < format_.rounds[round].ties; ++tie)
          book(round, tie, 0, start);
    }
    return std::move(timetable_);
  }

private:
  /// The plate runs beside the main draw.
  std::vector<std::size_t> in_playing_order() const {
    std::vector<std::size_t> depth(format_.rounds.size());
    for (std::size_t round = 0; round < depth.size(); ++round)
      for (const auto source : source_rounds(format_, round))
        depth[round] = std::max(depth[round], depth[source] + 1);
    depth[main_rounds(format_) - 1] = max_cup_rounds;
    std::vector<std::size_t> order(depth.size());
    std::iota(order.begin(), order.end(), std::size_t{0});
    std::ranges::stable_sort(order, {}, [&depth](std::size_t x) { return depth[x]; });
    return order;
  }

  /// Takes the first free pitch from a period on, and returns that period.
  std::size_t book(std::size_t round, std::size_t tie, std::size_t leg, std::size_t period) {
    while (period < booked_.size() && booked_[period] >= rules_.pitches)
      ++period;
    booked_.resize(std::max(booked_.size(), period + 1));
    timetable_[{round, tie, leg}] = {static_cast<int>(period) * period_, booked_[period]++};
    last_period_[round] = std::max(last_period_[round], period);
    return period;
  }

  void plan_groups(std::size_t round, std::size_t start) {
    const auto& plan = format_.rounds[round];
    std::vector<std::size_t> positions(plan.teams);
    std::iota(positions.begin(), positions.end(), std::size_t{0});
    const auto planned = dealt_into_groups(positions, plan.groups.count);
    struct group_match {
      std::size_t group = 0;
      std::size_t leg = 0;
      group_pairing pairing;
    };
    std::vector<group_match> matches;
    const auto& drawn = now_.rounds[round].groups;
    for (std::size_t group = 0; group < plan.groups.count; ++group) {
      const auto pairings = drawn.empty()
                              ? pairings_of_group(planned[group], plan.groups.meetings, {})
                              : drawn[group].pairings;
      for (std::size_t leg = 0; leg < pairings.size(); ++leg)
        matches.push_back({group, leg, pairings[leg]});
    }
    std::ranges::stable_sort(matches, {}, [](const group_match& x) { return x.pairing.day; });
    std::vector<std::size_t> rested(plan.teams, start);
    for (const auto& [group, leg, teams] : matches)
      rested[teams.home] = rested[teams.away]
        = book(round, group, leg, std::max(rested[teams.home], rested[teams.away])) + gap_;
  }

  const cup_format& format_;
  const bracket& now_;
  const tournament_rules& rules_;
  int period_;
  /// The fewest periods from one kick-off of a team to its next.
  std::size_t gap_;
  /// By round.
  std::vector<std::size_t> last_period_;
  /// The number of pitches in use, by period.
  std::vector<std::size_t> booked_;
  tournament_timetable timetable_;
};

} // namespace

tournament_timetable plan_tournament(const cup_format& format, const bracket& now,
                                     const tournament_rules& rules) {
  return tournament_planner{format, now, rules}.plan();
}

} // namespace touchline::cups
