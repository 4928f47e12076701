#include "actors/league/fixture_manager/season_room.hpp"

#include "actors/league/fixture_manager/season_course.hpp"
#include "league/rules/fixture_list.hpp"

#include <utility>

namespace touchline::actors {

std::optional<phrase> check_season_team_room(int present, int added) {
  if (std::cmp_less_equal(present + added, league::max_teams))
    return std::nullopt;
  return phrase("season.too-large",
                "A division can have at most {most} teams in a season. This one has {present}, and "
                "this would add {added}. Put the new teams in another division.",
                {{"most", league::max_teams}, {"present", present}, {"added", added}});
}

std::optional<phrase> check_match_room(int present, int added) {
  if (present + added <= max_fixtures)
    return std::nullopt;
  return phrase("season.too-many-matches",
                "A division can have at most {most} matches in a season. This one has {present}, "
                "and this would add {added}. Put the new matches in another season.",
                {{"most", max_fixtures}, {"present", present}, {"added", added}});
}

std::optional<phrase> check_adjustment_room(int present, int added) {
  if (added == 0 || present + added <= max_adjustments)
    return std::nullopt;
  return phrase("table.too-many-adjustments",
                "A division can have at most {most} points adjustments in a season. This one has "
                "{present}, and this would add {added}. Combine each team's adjustments into one.",
                {{"most", max_adjustments}, {"present", present}, {"added", added}});
}

} // namespace touchline::actors
