// A match's fines follow from the rulings in force (ADR 140). A fine gets its amount when its
// offence is recorded. From then on the desk only works out whether it is due, and sends the
// difference from the fines that are issued.
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The refunded fines of one match that can be issued again. Beyond that, the oldest is forgotten.
inline constexpr int max_refunded_fines = 64;

/// Fines the teams that have not reported a result that was due by `time_ms`, unless an outage
/// has kept them from it.
void fine_for_late_results(const MatchDeskState& desk, int64_t time_ms, const header& head,
                           decision<MatchDeskEvent>& result);

/// Issues and refunds fines, and sets deadlines, as the events of a decision require. `after` is
/// the desk after those events.
void follow_with_fines(const MatchDeskState& before, const MatchDeskState& after,
                       const header& head, decision<MatchDeskEvent>& made);

} // namespace touchline::actors
