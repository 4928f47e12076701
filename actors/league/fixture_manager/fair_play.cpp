// The disciplinary points that break ties in the table.
#include "actors/league/fixture_manager/fixture_manager.hpp"
#include "actors/league/fixture_manager/season_course.hpp"
#include "actors/league/fixture_manager/season_end.hpp"

namespace touchline::actors {

decided<FixtureManagerEvent> fixture_manager::decide(const state& now,
                                                     const FairPlayUpdate& message, const header&) {
  if (!season_exists(now) || check_decidable(now))
    return decision<event>{};
  event fact;
  *fact.mutable_fair_play()->mutable_teams() = message.teams();
  decision<event> result;
  result.record(std::move(fact));
  auto done = go_on(now, std::move(result));
  // A late report cannot change who has played in the play-offs, or has gone through in a cup.
  return done ? std::move(done) : decision<event>{};
}

} // namespace touchline::actors
