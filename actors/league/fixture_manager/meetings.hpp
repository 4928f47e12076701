// What becomes of a season's matches when its teams meet less often, or more often again.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "touchline/entity.hpp"

#include <cstdint>

namespace touchline::actors {

/// The matches that change when every two teams meet `meetings` times from now on.
///
/// Fewer meetings void the surplus, with the cause FEWER_MEETINGS. Two teams keep their played
/// matches before their open ones, and earlier ones before later ones, as evenly at home and away
/// as that allows. A surplus result stops counting and stays as `former_score`. More meetings bring
/// such matches back, with their results.
FixtureManagerEvent::Changed matches_for_meetings(const FixtureManagerState& now,
                                                  uint32_t meetings);

/// The further changes that teams and matches need when they come back after the number of meetings
/// has changed: a surplus becomes void, and void meetings that are needed again return. `rules` and
/// `returning` are the rules and the changed matches that bring them back.
FixtureManagerEvent::Changed matches_for_return(const FixtureManagerState& now,
                                                const SeasonRules& rules,
                                                const FixtureManagerEvent::Changed& returning);

/// The match after it has become void for that reason, with the next revision.
Fixture as_surplus(Fixture match);

/// Records changed matches, and publishes the results that they bring.
void record_meetings(const FixtureManagerState& now, const FixtureManagerEvent::Changed& matches,
                     decision<FixtureManagerEvent>& result);

} // namespace touchline::actors
