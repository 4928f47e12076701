#include "league/forecast/possible_places.hpp"

#include <algorithm>
#include <numeric>
#include <span>

namespace touchline::forecast {

namespace {

/// The most open matches whose results are all gone through: 3^9 are 19,683 ends.
constexpr std::size_t most_matches_gone_through = 9;

class place_finder {
public:
  explicit place_finder(const season_state& season)
    : season_{season},
      table_{season.teams},
      ranges_(season.teams) {
    for (const auto& played : season.results)
      table_.add(played);
    find_groups();
  }

  std::vector<place_range> find() {
    if (season_.by.splits_later)
      ranges_.assign(season_.teams, {0, groups_.front().size() - 1});
    else if (season_.open.empty())
      take_final_table();
    else
      rank_within_groups();
    return std::move(ranges_);
  }

private:
  void find_groups() {
    groups_ = season_.by.groups;
    if (groups_.empty()) {
      groups_.assign(1, std::vector<league::team_index>(season_.teams));
      std::iota(groups_.front().begin(), groups_.front().end(), league::team_index{0});
    }
    const auto& out = season_.by.expelled;
    for (auto& group : groups_)
      std::erase_if(
        group, [&](auto team) { return std::find(out.begin(), out.end(), team) != out.end(); });
  }

  void rank_within_groups() {
    if (season_.open.size() <= most_matches_gone_through && !season_.by.points.has_extras())
      go_through_results();
    else
      compare_extremes();
    if (!season_.by.groups_are_ranked)
      return;
    // After a split, a section stays below those above it, whatever its points.
    std::size_t above = 0;
    for (const auto& group : groups_) {
      for (const auto team : group) {
        ranges_[team].best += above;
        ranges_[team].worst += above;
      }
      above += group.size();
    }
  }

  std::vector<int> points_now() const {
    std::vector<int> points(season_.teams);
    const auto& worth = season_.by.points;
    const auto extras = league::count_extras(table_.results(), worth);
    for (std::size_t i = 0; i < points.size(); ++i) {
      const auto team = static_cast<league::team_index>(i);
      points[i] = (table_.home(team) + table_.away(team)).points(worth) + extras[i].points(worth);
    }
    for (const auto& taken : season_.by.deductions)
      if (taken.team < points.size())
        points[taken.team] -= taken.points;
    return points;
  }

  /// Nothing is open but a match that has to decide a place.
  void take_final_table() {
    const auto rows = table_.standings(season_.by);
    std::vector<std::size_t> in_group(std::max<std::size_t>(season_.by.groups.size(), 1));
    for (std::size_t i = 0; i < rows.size(); ++i) {
      const auto place = season_.by.groups_are_ranked ? i : in_group[rows[i].group]++;
      const auto best = rows[i].level_with_above ? ranges_[rows[i - 1].team].best : place;
      ranges_[rows[i].team].best = best;
      for (auto tied = i - (place - best); tied <= i; ++tied)
        ranges_[rows[tied].team].worst = place;
    }
    for (const auto decided : season_.by.decider_places) {
      const auto lower = static_cast<std::size_t>(std::max(decided, 1));
      if (lower < rows.size() && rows[lower - 1].points == rows[lower].points
          && !(rows[lower].told_apart_by && rows[lower].told_apart_by->by_decider)) {
        ranges_[rows[lower - 1].team].worst = lower;
        ranges_[rows[lower].team].best = lower - 1;
      }
    }
  }

  void compare_extremes() {
    const auto lowest = points_now();
    auto highest = lowest;
    const auto& worth = season_.by.points;
    for (const auto& match : season_.open)
      for (const auto team : {match.home, match.away})
        highest[team] += worth.most_for_a_match();
    for (const auto& group : groups_)
      for (const auto team : group) {
        place_range range;
        for (const auto other : group) {
          if (other == team)
            continue;
          range.best += lowest[other] > highest[team] ? 1U : 0U;
          range.worst += highest[other] >= lowest[team] ? 1U : 0U;
        }
        ranges_[team] = range;
      }
  }

  void go_through_results() {
    for (auto& range : ranges_)
      range = {season_.teams, 0};
    auto points = points_now();
    play(season_.open, points);
  }

  void play(std::span<const open_match> open, std::vector<int>& points) {
    if (open.empty()) {
      rank(points);
      return;
    }
    const auto& worth = season_.by.points;
    const auto& match = open.front();
    for (const auto& [home, away] :
         {std::pair{worth.win, worth.loss}, {worth.draw, worth.draw}, {worth.loss, worth.win}}) {
      points[match.home] += home;
      points[match.away] += away;
      play(open.subspan(1), points);
      points[match.home] -= home;
      points[match.away] -= away;
    }
  }

  void rank(const std::vector<int>& points) {
    for (const auto& group : groups_)
      for (const auto team : group) {
        std::size_t above = 0;
        std::size_t level = 0;
        for (const auto other : group) {
          above += points[other] > points[team] ? 1U : 0U;
          level += points[other] == points[team] ? 1U : 0U;
        }
        ranges_[team].best = std::min(ranges_[team].best, above);
        ranges_[team].worst = std::max(ranges_[team].worst, above + level - 1);
      }
  }

  const season_state& season_;
  league::table table_;
  std::vector<std::vector<league::team_index>> groups_;
  std::vector<place_range> ranges_;
};

} // namespace

std::vector<place_range> possible_places(const season_state& season) {
  return place_finder{season}.find();
}

} // namespace touchline::forecast
