// The end of a season: its final table, the play-offs, a league that is divided, and an end that is
// put right afterwards.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "actors/league/fixture_manager/invariants/season_change.hpp"
#include "messages/league/matches/fixtures.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// How the league matches stand: who is where, and who goes up and down without play-offs.
InfoSeasonCompleted league_outcome(const FixtureManagerState& now);

/// Draws the play-offs again if a decider or a bar has changed their teams or seeding. Refuses that
/// once a play-off has been played.
decided<FixtureManagerEvent> follow_qualifiers(const FixtureManagerState& now,
                                               decision<FixtureManagerEvent> result);

/// How a season ended, or stands: who is where, and who goes up and down.
InfoSeasonCompleted outcome_of(const FixtureManagerState& now);

/// All matches so far are over: divides the league if its rules say so, adds the next round of the
/// play-offs, or completes the season.
decided<FixtureManagerEvent> conclude(const FixtureManagerState& now,
                                      decision<FixtureManagerEvent> result);

/// Something was decided about a season that is complete: publishes its end again when that has
/// changed. Refuses what would have had others play the play-offs.
decided<FixtureManagerEvent> put_right(const FixtureManagerState& before,
                                       const FixtureManagerState& after,
                                       decision<FixtureManagerEvent> result);

/// Brings back who was relegated by the league itself: its season goes on.
void call_back_relegated(const FixtureManagerState& now, decision<FixtureManagerEvent>& result);

/// Checks a decision against the season's invariants, and adds its consequences: it fits matches to
/// the teams that have left, tells the statistics about changed rules, and ends, resumes or
/// corrects the end of the season. A cup follows its bracket instead, and cancels later matches
/// only if `is_confirmed`.
decided<FixtureManagerEvent> go_on(const FixtureManagerState& now,
                                   decision<FixtureManagerEvent> result, bool is_confirmed = false,
                                   decision_kind kind = decision_kind::ordinary);

} // namespace touchline::actors
