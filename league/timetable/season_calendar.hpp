#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <tl/expected.hpp>

#include "league/timetable/wishes.hpp"

namespace touchline::timetable {

/// A day and a time at which matches begin.
struct playing_time {
  calendar_day day;
  std::uint32_t kick_off = 0;
  /// Only for matches that wishes put on this day: the league is closed, or does not play on it.
  bool named_only = false;
  /// And for the home matches of these teams, whose own weekday it is.
  std::vector<team_number> hosts = {};

  bool is_open_to(team_number host) const { return !named_only || contains(hosts, host); }
};

/// The times among which a team has one match: a weekend, Friday to Monday, or the days between two
/// weekends.
struct season_slot {
  std::vector<playing_time> times;
  /// Not needed for the rounds: for matches that find no place in them.
  bool spare = false;
};

/// The slots of a season in their order: as many as the rounds need, spread over the season if it
/// has a last day, and spare ones. Where most teams can play there is a round. Says what is missing
/// when the season is too short.
tl::expected<std::vector<season_slot>, std::string> plan_calendar(const season_wishes& wishes);

} // namespace touchline::timetable
