// Fixtures as an iCalendar file.
#pragma once

#include "messages/league/matches/fixtures.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::server {

/// The fixtures of a team, or of all with an empty key, as a calendar (RFC 5545) as of `stamp_ms`
/// since 1970. Nothing for a team that is not in the list and has no events. A match takes two
/// hours, or as long as its tournament says. It is where the fixture says, or at the stadium of its
/// hosts, `grounds` by team. Times are instants where the league's time zone is known, else what
/// the clocks at the ground show.
std::optional<std::string> season_calendar(const FixtureList& list, const std::string& team,
                                           int64_t stamp_ms,
                                           const std::map<std::string, std::string>& grounds = {});

/// One competition's part of a calendar.
struct calendar_part {
  FixtureList list;
  int64_t stamp_ms = 0;
  std::map<std::string, std::string> grounds = {};
  /// Postal addresses by the ground's name. They are added to the location, so that it can be found
  /// on a map.
  std::map<std::string, std::string> addresses = {};
};

/// The same for several competitions of a season. The first gives the calendar its name and time
/// zone. In a team's calendar, the title of a cup match names the cup and the round.
std::optional<std::string> season_calendar(const std::vector<calendar_part>& parts,
                                           const std::string& team);

/// The ground that a match was given, or else that of its home team. Empty if neither is known.
std::string ground_of(const Fixture& match, const calendar_part& part);

/// A calendar without events.
std::string empty_calendar(const std::string& title);

/// A text of a calendar with what means something there escaped (RFC 5545, 3.3.11).
std::string calendar_text(std::string_view text);

/// A line of a calendar with its end, folded so that no part is longer than 75 bytes and no
/// character is cut (RFC 5545, 3.1).
std::string calendar_line(std::string_view line);

} // namespace touchline::server
