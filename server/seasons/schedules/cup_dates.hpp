// The dates that a season's cups need, and which teams have to keep them free.
#pragma once

#include "messages/league/matches/schedules.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace touchline::server {

/// The dates of a cup's rounds, including those of second legs and replays.
std::set<std::string> round_dates_of(const FixtureList& cup);

/// The dates that new league fixtures leave free: the calendar's cup dates, followed by the other
/// dates of the cups' rounds with the cup's name as their reason.
std::vector<DateRange> reserved_cup_dates(const LeagueSeason& season);

/// For each team that can still play in a cup, by its key: the dates on which it may get a match
/// that does not exist yet.
std::map<std::string, std::set<std::string>> possible_match_dates(const FixtureList& cup);

/// Whether a team plays in both matches of a cup, and `one` is its earlier leg or round.
bool comes_before(const Fixture& one, const Fixture& other);

/// The dates between which a cup match should be played to keep the cup in order. Both are
/// excluded, and empty if there is no limit.
struct cup_match_window {
  /// The latest earlier match of either team.
  std::string after;
  /// The tie's next match, or the next round.
  std::string before;
};

cup_match_window window_of(const FixtureList& cup, const Fixture& match);

} // namespace touchline::server
