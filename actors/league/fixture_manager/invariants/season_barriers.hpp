// What can no longer change after a split, a play-off draw or a rollover. Each refusal names its
// barrier. Part of `check_invariants`.
#pragma once

#include "actors/league/fixture_manager/invariants/season_change.hpp"
#include "touchline/entity.hpp"

#include <optional>

namespace touchline::actors {

/// The barrier that prevents a decision's change to the rules, if there is one.
std::optional<refusal> check_rule_barriers(const season_change& change);

/// The same for one of the matches that it changes or adds.
std::optional<refusal> check_match_barriers(const season_change& change, const Fixture& match);

/// The league matches cannot be resumed once the play-offs have been played.
refusal play_offs_prevent_reopening();

/// Why a change from before a division's split, or the one that caused it, cannot be undone.
phrase split_prevents_undo(const FixtureManagerState& season);

} // namespace touchline::actors
