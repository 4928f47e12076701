// The list that is mended, and which match of a draft is which of its matches.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "league/timetable/season_draft.hpp"

namespace touchline::timetable {

/// A match of the list that is mended. Teams are named.
struct kept_match {
  std::string home;
  std::string away;
  std::string round;
  /// Nothing for a match that is postponed or void.
  std::optional<calendar_day> day;
  std::optional<calendar_day> postponed_from = {};
  /// Whatever a draft does with it has no effect.
  bool is_void = false;
};

/// Adds a wish for each postponed match that keeps it off the day that it was postponed from.
void avoid_lost_days(const std::vector<kept_match>& kept, season_wishes& wishes);

/// Sets `kept` and `was_postponed` in the draft's matches, and gives them their old rounds.
void match_with_kept(const std::vector<kept_match>& kept, const season_wishes& wishes,
                     season_draft& draft);

} // namespace touchline::timetable
