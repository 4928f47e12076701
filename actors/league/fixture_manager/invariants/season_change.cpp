#include "actors/league/fixture_manager/invariants/season_change.hpp"

#include "actors/league/fixture_manager/season_course.hpp"

#include <algorithm>
#include <utility>

namespace touchline::actors {

season_change::season_change(const FixtureManagerState& season,
                             std::span<const FixtureManagerEvent> events, decision_kind kind)
  : before_{season},
    events_{events},
    kind_{kind} {
  for (const auto& event : events) {
    for (const auto& match : event.changed().fixtures())
      matches_[match.number()] = &match;
    if (event.has_result()) {
      const auto number = event.result().fixture();
      auto& match = results_[number] = later(season.fixtures(static_cast<int>(number) - 1));
      apply_result(event.result().score(), match);
      matches_[number] = &match;
    }
    if (event.has_ruled() || event.has_rules_replaced())
      rules_ = event.has_ruled() ? &event.ruled() : &event.rules_replaced();
    moves_team_ |= event.division().has_moved_in() || event.division().has_moved_out();
    reopens_season_ |= event.has_reopened();
  }
}

const Fixture* season_change::earlier(const Fixture& match) const {
  return std::cmp_greater(match.number(), before_.fixtures_size())
           ? nullptr
           : &before_.fixtures(static_cast<int>(match.number()) - 1);
}

const Fixture& season_change::later(const Fixture& match) const {
  const auto changed = matches_.find(match.number());
  return changed == matches_.end() ? match : *changed->second;
}

bool season_change::has_team(const std::string& team) const {
  return std::ranges::contains(before_.teams(), team, &TeamRef::team)
         || std::ranges::any_of(events_, [&team](const FixtureManagerEvent& x) {
              return std::ranges::contains(x.changed().joined(), team, &TeamRef::team);
            });
}

} // namespace touchline::actors
