// season.next while a node of release 0.2.0 may lead the league, which could not carry it out. The
// seasons pass their outcomes down with season.follow, and the last one carries out the same plan.
//
// This can go when rolling upgrades from 0.2.0 are no longer supported.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.hpp"

namespace touchline::actors {

/// Asks the next lower division, or starts the next season at once if there is none.
decided<FixtureManagerEvent> start_rollover_chain(const FixtureManagerState& now,
                                                  const SeasonNext& message, const header& head);

} // namespace touchline::actors
