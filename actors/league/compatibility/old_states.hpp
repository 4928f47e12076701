// Infers what releases up to 0.3.0 did not record.
//
// This must stay while data of those releases can be opened.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/match_desk/match_desk.pb.h"
#include "actors/league/team_manager/team_manager.pb.h"
#include "messages/league/privacy/visibility.hpp"

#include <vector>

namespace touchline::actors {

/// Whether a changed match belongs to a team's fixture list from before revision 4, which does not
/// name its division. A doubtful match must be in the list.
bool is_from_old_list(const TeamState& team, const InfoFixtureChanged& message);

/// The first division with a time zone, because the league's was stored only in their terms. Empty
/// if there is none.
const DivisionConfigure& division_with_time_zone(const TeamManagerState& state);

/// A referee's score from before revision 4, when only a pending report was stored, and without its
/// account. Empty if there is none.
ReportedScorers old_referee_scorers(const DeskMatch& match);

/// Adds the clubs' reasons that release 0.2.0 copied into matches with the events of one record.
void find_copied_reasons(const std::vector<FixtureManagerEvent>& events, copied_reasons& out);

} // namespace touchline::actors
