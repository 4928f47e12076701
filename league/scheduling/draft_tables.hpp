// A plan as the tables that a search looks things up in.
#pragma once

#include <span>
#include <vector>

#include "league/scheduling/draft_cost.hpp"
#include "league/scheduling/round_dates.hpp"

namespace touchline::scheduling {

/// A date and a kick-off time at which a team can be at home.
struct home_time {
  /// Days since the start of the season.
  index day = 0;
  /// The same for the preferred date of its slot, which is no longer spare.
  index slot_day = 0;
  kick_off time;
  /// Whatever the other matches are.
  draft_cost cost;
  /// The entries of `draft_tables::pitches` of which the match takes one each.
  index first_moment = 0;
  index moments = 0;
  /// The only away team that it is for; `none` for all.
  index only_against = none;
};

class draft_tables {
public:
  draft_tables(const league_plan& plan, const std::vector<division_dates>& dates);

  /// The indices in `times` of a team's home times in a slot of its division: first and past last.
  [[nodiscard]] std::pair<index, index> times_in(index home, index slot) const noexcept {
    const auto at = first_slot_[home] + slot;
    return {first_time_[at], first_time_[at + 1]};
  }

  /// The length of the season.
  index days;
  std::vector<home_time> times;
  /// The pitches that existing matches leave free: by ground, day, and kick-off time at the ground.
  std::vector<std::int16_t> pitches;
  /// What an away match costs, by team and day.
  std::vector<draft_cost> away;
  /// By team: its `alternate_at_home` constraints, and the `match_on` ones with it at home.
  std::vector<std::vector<index>> alternations;
  std::vector<std::vector<index>> fixed_matches;
  /// What breaking each constraint costs.
  std::vector<draft_cost> penalties;

private:
  class builder;

  std::vector<index> first_slot_;
  std::vector<index> first_time_;
};

} // namespace touchline::scheduling
