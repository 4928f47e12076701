// New pitches, kick-off times or dates for some of a league's matches. All others stay as they are.
#pragma once

#include <optional>
#include <vector>

#include "league/scheduling/match_diary.hpp"

namespace touchline::scheduling {

/// The most matches that get new dates at once.
inline constexpr std::size_t max_rearranged_matches = 512;

/// Where a cup match can go.
struct cup_window {
  /// It is never played on or before this date, that of an earlier leg or round.
  std::optional<date> after;
  /// It is played before this date, that of the next leg or round, if that is possible.
  std::optional<date> before;
  /// Dates on which it would displace a league match.
  std::vector<date> league_dates;
  /// The matches of earlier and of later legs or rounds that may get new dates too.
  std::vector<index> earlier{};
  std::vector<index> later{};
};

/// A match without a result, which may be moved.
struct open_match {
  /// In `league_plan::matches`.
  index number = 0;
  /// It needs another date whatever the calendar says. Otherwise it moves only if it has no date,
  /// is double-booked, is on a closed date or pitch, or breaks a constraint that is neither a
  /// preference nor a `home_day`.
  bool must_move = false;
  /// The date that it was postponed from or abandoned on, which it never gets again.
  std::optional<date> postponed_from;
  /// It follows the season, as a play-off does, and is never brought forward.
  bool follows_season = false;
  /// Set for a cup match, which may use its teams' `cup_dates`.
  std::optional<cup_window> cup{};
};

/// A match for which no date was found.
struct unplaced_match {
  index number = 0;
  /// What stood in the way most often on the dates on which both teams are free, or else
  /// `team_busy`. Nothing when no match day is left.
  std::optional<obstacle> cause;
};

struct rearrangement {
  /// Matches by their index, ascending, with their new date, time and pitch.
  std::vector<std::pair<index, match>> moved;
  std::vector<unplaced_match> unplaced;
  /// The constraints that moved matches break, and those matches: only preferences, and `match_on`
  /// when its dates are impossible.
  std::vector<std::pair<index, index>> broken;
};

/// Gives a match another pitch if that is enough, else another kick-off time of its match day, else
/// a date from `earliest` on: as near to the old one as possible, and usual days before midweek
/// ones. Of matches that are double-booked with each other, the first in `open` stays, but one that
/// could use any of several pitches gives way to those that name theirs.
/// Matches before `today` may just be waiting for their results: only a closed date moves them.
/// Gives nothing when more than `max_rearranged_matches` need a date.
std::optional<rearrangement> rearrange(const league_plan& plan, const std::vector<open_match>& open,
                                       date today, date earliest);

} // namespace touchline::scheduling
