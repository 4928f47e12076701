#include "actors/league/season_standings.hpp"

#include <algorithm>

namespace touchline::actors {

std::vector<league::standing> season_standings(const league::table& counts, const league::rules& by,
                                               const SeasonRules& rules) {
  auto rows = counts.standings(by);
  if (rules.ending() != ON_POINTS_PER_GAME)
    return rows;
  auto by_points = by;
  by_points.points_per_game = false;
  for (auto row : counts.standings(by_points)) {
    if (std::ranges::count(rows, row.team, &league::standing::team) > 0)
      continue;
    const auto group = std::ranges::equal_range(rows, row.group, {}, &league::standing::group);
    row.position = static_cast<int>(group.end() - rows.begin()) + 1;
    row.place = by.groups_are_ranked ? row.position : static_cast<int>(group.size()) + 1;
    row.level_with_above = false;
    row.told_apart_by.reset();
    for (auto below = group.end(); below != rows.end(); ++below) {
      ++below->position;
      below->place += by.groups_are_ranked ? 1 : 0;
    }
    rows.insert(group.end(), row);
  }
  return rows;
}

} // namespace touchline::actors
