#include "actors/league/compatibility/old_meetings.hpp"

#include "actors/league/fixture_manager/match_moves.hpp"
#include "actors/league/match_values.hpp"
#include "actors/league/season_rules.hpp"
#include "messages/league/matches/match_rules.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

namespace touchline::actors {

std::set<uint32_t> old_extra_matches(const FixtureManagerState& season, uint32_t meetings) {
  const auto is_extra = [&](const Fixture& added) {
    const auto earlier = std::ranges::count_if(season.fixtures(), [&](const Fixture& x) {
      return x.number() < added.number() && counts_in_table(season.rules(), x)
             && has_same_teams(x, added);
    });
    return std::cmp_greater_equal(earlier, meetings);
  };
  std::set<uint32_t> result;
  auto at_the_time = usual_meetings(season.rules());
  for (const auto& made : season.decisions() | std::views::reverse) {
    if (made.has_rules())
      at_the_time = usual_meetings(made.rules());
    else if (at_the_time == meetings && made.ruling().id() == 0)
      for (const auto& x : made.before())
        if (x.state() == REMOVED && is_extra(x))
          result.insert(x.number());
  }
  return result;
}

bool missed_old_reduction(const FixtureManagerState& season, const Fixture& match) {
  const auto has_more = [&season](const SeasonRules& earlier) {
    return usual_meetings(earlier) > usual_meetings(season.rules());
  };
  const auto is_counting
    = [&match](const Fixture& x) { return x.number() == match.number() && !is_void(x); };
  const auto struck = is_struck(season.rules(), match);
  for (const auto& x : season.decisions() | std::views::reverse) {
    if (struck && x.has_rules() && !is_struck(x.rules(), match))
      return false;
    if (x.has_rules() && has_more(x.rules()))
      return true;
    if (!struck && std::ranges::any_of(x.before(), is_counting))
      return false;
  }
  // The season remembers only its latest decisions.
  return std::ranges::any_of(season.fixtures(), is_surplus)
         || (season.has_posted_rules() && has_more(season.posted_rules()));
}

bool precedes_old_split(const FixtureManagerState& season, const Fixture& match) {
  const auto& rules = season.rules();
  const auto earlier = std::ranges::count_if(season.fixtures(), [&match](const Fixture& x) {
    return x.number() < match.number() && is_league_match(x) && x.state() != REMOVED
           && !is_surplus(x) && has_same_teams(x, match);
  });
  return group_of(rules, match.home()) != group_of(rules, match.away())
         || std::cmp_less(earlier, usual_meetings(rules));
}

} // namespace touchline::actors
