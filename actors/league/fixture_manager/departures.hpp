// What a division's matches must be, given the teams that have withdrawn or moved out. The rules
// hold those facts, and `go_on` makes every decision follow them.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// Whether a team has withdrawn, with or without its results, or has moved to another division.
bool has_departed(const SeasonRules& rules, const std::string& team);

/// Whether a match is a walkover because a team withdrew.
bool is_withdrawal_walkover(const Fixture& match);

/// Whether a match is a walkover, void or unlisted only because a team has left. It is open again
/// when that team is back.
bool is_held_by_departure(const Fixture& match);

/// Whether no match of a season has a result of its own yet.
bool is_unplayed_season(const FixtureManagerState& season);

/// Says what each match must be, from the teams that have left a season. The season must outlive
/// it.
class departure_rule {
public:
  /// Before a division's first result, matches that will not be played are taken off the list
  /// instead of being void, if `may_unlist`.
  explicit departure_rule(const FixtureManagerState& season, bool may_unlist = true);

  /// The match as it must be, with its revision unchanged:
  /// - void or unlisted, if a team has moved out or its results are expunged;
  /// - else a walkover against the first of its teams that withdrew;
  /// - else open.
  ///
  /// Knock-out matches, results, and matches that are void for another reason stay as they are.
  Fixture required(Fixture match) const;

  /// The open matches of a team that has just left, as they must be, with their next revisions.
  FixtureManagerEvent::Changed open_matches_of(const std::string& team) const;

private:
  bool is_struck_off(const std::string& team) const;
  Fixture cancelled(Fixture match, const std::string& team) const;
  std::string reason_of(const std::string& team) const;

  const FixtureManagerState& season_;
  bool unlists_;
};

/// The matches of `next` that are not as they must be after a decision about `now`, corrected and
/// with their next revisions. A team that is back meets its opponents as often as the rules say by
/// now, and gives up the dates that a replacement has taken.
FixtureManagerEvent::Changed matches_for_departures(const FixtureManagerState& now,
                                                    const FixtureManagerState& next);

/// Records changed matches as consequences, which are not undone but worked out again, and applies
/// them to `next`.
void record_consequences(FixtureManagerState& next, const FixtureManagerEvent::Changed& matches,
                         decision<FixtureManagerEvent>& result);

} // namespace touchline::actors
