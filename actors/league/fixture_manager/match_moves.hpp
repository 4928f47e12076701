// The steps by which one match is moved, postponed or voided. Each leaves its revision alone.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "touchline/phrase.hpp"

#include <optional>
#include <string>

namespace touchline::actors {

/// Call before a match is moved by hand, so that posting the same list again does not move it back.
void remember_listed_slot(Fixture& match);

/// Call when a match is no longer as a withdrawal, an ending or another such decision left it.
void clear_cause(Fixture& match);

/// Gives a match a date. One without a result is scheduled again; a replay remembers the date on
/// which it was abandoned.
void set_new_date(Fixture& match, const std::string& date);

/// Takes away a match's date, which it remembers, and its time.
void postpone(Fixture& match);

/// Sets a match's ground and pitch. A new ground drops the former one's id and pitch.
void set_venue(Fixture& match, const std::optional<std::string>& ground,
               const std::optional<std::string>& ground_id,
               const std::optional<std::string>& pitch);

/// Makes a void match open again, on the date that it had, or postponed if it was.
void reopen(Fixture& match);

/// Before a match loses its state: marks an abandoned one as abandoned on its own date, from which
/// `restore_abandonment` can tell that it was.
void mark_abandonment(Fixture& match);
void restore_abandonment(Fixture& match);

/// Whether two matches are between the same teams, whichever is at home.
bool has_same_teams(const Fixture& a, const Fixture& b);

/// Records a walkover, without goals, because `team` has withdrawn. A postponed match gets its
/// former date, and keeps `postponed_from` for `cancel_walkover`.
void award_walkover(Fixture& match, Award award, const std::string& team,
                    const std::string& reason);

/// Makes a match what it was before a team's departure awarded it or made it void.
void cancel_walkover(Fixture& match);

/// What is wrong with when and where a match shall be played, if anything. Every part may be empty.
std::optional<phrase> check_slot(const FixtureManagerState& now, const MatchSlot& slot);

} // namespace touchline::actors
