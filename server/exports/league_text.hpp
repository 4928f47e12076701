// Tables and fixtures for spreadsheets and calendars.
#pragma once

#include "league/files/csv_style.hpp"
#include "messages/fixtures.hpp"
#include "messages/tables.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::front {

/// A table as CSV (RFC 4180), a row for each team, with the names of the columns first. With the
/// style of a country it is for people: with a mark of its encoding, headings as people write them
/// and names in the place of keys, so that a spreadsheet program there opens it right.
std::string table_csv(const LeagueTable& table, const std::optional<league::csv_style>& style = {});

/// Fixtures in the same way, all or only those that were played; without a result its columns are
/// empty.
std::string fixtures_csv(const FixtureList& list, bool played_only,
                         const std::optional<league::csv_style>& style = {});

/// The same for people: workbooks (XLSX) that open in any spreadsheet program, in which no name is
/// a formula.
std::string table_workbook(const LeagueTable& table);
std::string fixtures_workbook(const FixtureList& list);

/// The fixtures of a team, or of all with an empty key, as a calendar (RFC 5545) as of `stamp_ms`
/// since 1970. Nothing when there are none. A match takes two hours, and is where the fixture says,
/// or at the stadium of its hosts, `grounds` by team. Times are instants where the league's time
/// zone is known, else what the clocks at the ground show.
std::optional<std::string> season_calendar(const FixtureList& list, const std::string& team,
                                           int64_t stamp_ms,
                                           const std::map<std::string, std::string>& grounds = {});

/// A text of a calendar with what means something there escaped (RFC 5545, 3.3.11).
std::string calendar_text(std::string_view text);

/// A line of a calendar with its end, folded so that no part is longer than 75 bytes and no
/// character is cut (RFC 5545, 3.1).
std::string calendar_line(std::string_view line);

/// Whether a request prefers CSV to JSON: the value of its header Accept (RFC 9110, 12.5.1).
bool prefers_csv(std::string_view accept);

} // namespace touchline::front
