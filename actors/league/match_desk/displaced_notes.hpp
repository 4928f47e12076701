// What a ruling of the season does to a match at the desk. Whatever it displaces is set aside under
// its ID, and comes back if the ruling is retracted (ADR 140).
#pragma once

#include "actors/league/match_desk/match_desk.pb.h"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The rulings about one match whose notes are kept. An older one is undone like a new change.
inline constexpr int max_displacing_rulings = 16;

/// Takes over how a match is now. The ruling's ID is 0 if the season has given none.
void apply_ruled_fixture(const Fixture& fixture, const SeasonRuling& ruling, bool keeps_live_logs,
                         DeskMatch& match);

/// Whether a ruling gives a match an earlier result back, with the terms on which it was entered.
bool reinstates_result(const SeasonRuling& ruling, const DeskMatch& before, const Fixture& after);

/// What a ruling says about a match. Empty if it says nothing.
const SeasonRuling::Terms& terms_for_match(const SeasonRuling& ruling, uint32_t number);

/// Records how each match was before a report of this decision became its result, so that an undo
/// of the result also undoes that report.
void note_settling_reports(const MatchDeskState& before, const MatchDeskState& after,
                           decision<MatchDeskEvent>& made);

/// Applies that event.
void store_before_settling(const DisplacedNotes& notes, DeskMatch& match);

} // namespace touchline::actors
