// Releases before 0.5.0 did not store which matches were added on purpose, were void when the
// number of meetings was lowered, or came before a split. These functions infer that.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"

#include <cstdint>
#include <set>

namespace touchline::actors {

/// As `extra_matches`, for decisions without a ruling.
std::set<uint32_t> old_extra_matches(const FixtureManagerState& season, uint32_t meetings);

/// As `missed_reduction`, for a season in which no reduction has a ruling.
bool missed_old_reduction(const FixtureManagerState& season, const Fixture& match);

/// Whether a league match belongs to the regular season, if the split has no ruling.
bool precedes_old_split(const FixtureManagerState& season, const Fixture& match);

} // namespace touchline::actors
