// Many commands about single matches as one decision. Each command alone takes time in proportion
// to the size of the season, but a batch takes that time only once.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.hpp"

namespace touchline::actors {

/// Carries out the `commands` of a fixtures.change in order: all of them, or none if one is
/// refused.
decided<FixtureManagerEvent> decide_commands(const FixtureManagerState& now,
                                             const FixturesChange& message, const header& head);

} // namespace touchline::actors
