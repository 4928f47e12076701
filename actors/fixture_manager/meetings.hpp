// What becomes of a season's matches when its teams meet less often, or more often again.
#pragma once

#include "actors/fixture_manager/fixture_manager.pb.h"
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

/// Records those matches, and publishes the results that count again.
void record_meetings(const FixtureManagerState& now, const FixtureManagerEvent::Changed& matches,
                     decision<FixtureManagerEvent>& result);

} // namespace touchline::actors
