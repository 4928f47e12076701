// What a season remembers about the number of meetings, so that an undo can tell a match that was
// added on purpose from a surplus one.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"

#include <cstdint>
#include <set>

namespace touchline::actors {

/// The matches that were added on purpose beyond `meetings`, while the rules had that number.
std::set<uint32_t> extra_matches(const FixtureManagerState& season, uint32_t meetings);

/// Whether the number of meetings was lowered while a match was void or struck, so that it may be
/// surplus when it returns.
bool missed_reduction(const FixtureManagerState& season, const Fixture& match);

/// Stores what an event shows about these. Call it before the event is applied.
void note_meeting_facts(const FixtureManagerEvent& event, FixtureManagerState& season);

} // namespace touchline::actors
