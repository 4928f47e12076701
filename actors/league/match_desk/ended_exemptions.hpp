// A suspension does not apply to matches that already had a result when it began. Such an exemption
// ends when the match loses its result, and resumes if an undo reinstates that result.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The ended exemptions that a desk remembers. Beyond that, the oldest is forgotten.
inline constexpr int max_ended_exemptions = 1'024;

/// Records the exemptions that a decision's news has ended or resumed, and applies that to `after`.
void follow_with_exemptions(const MatchDeskState& before, MatchDeskState& after,
                            decision<MatchDeskEvent>& made);

/// Applies that event.
void apply_exemptions(const MatchDeskEvent::ExemptionsChanged& change, MatchDeskState& desk);

} // namespace touchline::actors
