// The one check that every decision about a season's matches or rules must pass, including an undo.
#pragma once

#include "actors/league/fixture_manager/invariants/season_change.hpp"
#include "touchline/entity.hpp"

#include <optional>

namespace touchline::actors {

/// Why a season cannot change in this way, if it cannot. Only what changes is checked, so a season
/// that an older release left inconsistent can still be worked on. The cost of a league match's
/// result does not depend on the size of the season.
///
/// `go_on` calls this before it adds a decision's consequences. Those can still be refused, if they
/// would change a cup's bracket or who qualified for the play-offs.
std::optional<refusal> check_invariants(const season_change& change);

} // namespace touchline::actors
