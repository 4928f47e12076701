// The matches of a tie are played in order: the first leg before the second, and a match before its
// replay. Part of `check_invariants`.
#pragma once

#include "actors/league/fixture_manager/invariants/season_change.hpp"
#include "touchline/entity.hpp"

#include <optional>

namespace touchline::actors {

/// Refuses a new date or kick-off time that puts a tie's matches out of order. Walkovers and void
/// matches are not played, so their dates do not matter. An import is exempt, because it moves one
/// leg at a time and its file may record what really happened.
std::optional<refusal> check_leg_order(const season_change& change);

/// The latest of the earlier matches in a match's tie that has a date and is played. Null if there
/// is none.
const Fixture* previous_leg(const FixtureManagerState& season, const Fixture& match);

/// Whether a match starts before another. False if either has no date.
bool starts_before(const Fixture& match, const Fixture& other);

/// A match cannot be played before the previous one of its tie.
refusal leg_too_early(const FixtureManagerState& season, const Fixture& match,
                      const Fixture& previous);

} // namespace touchline::actors
