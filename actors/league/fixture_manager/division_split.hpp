// A division that splits into sections after its regular matches.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "messages/league/competitions/seasons.hpp"
#include "touchline/entity.hpp"

#include <optional>

namespace touchline::actors {

/// Forms the sections from `table`, halves points if the rules say so, and adds each section's
/// matches: one round a week, on the division's usual weekday and at its usual time. Skips the
/// split's closed dates and dates from which a match was postponed.
decided<FixtureManagerEvent> split_division(
  const FixtureManagerState& now, const google::protobuf::RepeatedPtrField<Standing>& table,
  decision<FixtureManagerEvent> result);

/// Refuses `rules` that bring back a team which had left when the sections or groups were formed.
std::optional<refusal> check_returning_teams(const FixtureManagerState& now,
                                             const SeasonRules& rules);

/// Whether an update gives the sections of an export to the season that an import is creating.
bool copies_sections(const FixtureManagerState& now, const SeasonUpdate& message);

} // namespace touchline::actors
