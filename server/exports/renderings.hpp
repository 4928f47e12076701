// Tables and fixtures in the forms that have addresses of their own.
#pragma once

#include "messages/league/matches/fixtures.hpp"
#include "nodes/front/api/operation_response.hpp"
#include "server/exports/league_icalendar.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace touchline::server {

/// The media type of workbooks.
inline constexpr const char* xlsx_type
  = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// Places by round, for the page.
front::rendering as_positions();

/// Whom a CSV file is for. With neither field, it is for programs.
struct csv_audience {
  /// Such as "de-AT". It decides the separators, and by default the language.
  std::string locale = {};
  std::string language = {};
};

/// The problem names the parameter.
tl::expected<front::rendering, front::problem> as_table_csv(const csv_audience& audience);

/// The column `postponed_from` must be asked for. It would otherwise come and go during a season,
/// and disturb the spreadsheets that read the file every week.
tl::expected<front::rendering, front::problem> as_fixtures_csv(const csv_audience& audience,
                                                               bool played_only,
                                                               bool with_postponed_from = false);

front::rendering as_table_workbook(const std::string& language);
front::rendering as_fixtures_workbook(const std::string& language);

/// Makes the parts of a calendar from the list that was asked for and its time stamp. May wait.
using calendar_reader = std::function<tl::expected<std::vector<calendar_part>, front::problem>(
  const FixtureList& list, int64_t stamp_ms)>;

/// The fixtures of a team, or with an empty key of all.
front::rendering as_calendar(const std::string& team, calendar_reader read_parts);

/// Of the answer to a message, when the client would rather have CSV.
std::optional<front::rendering> csv_of(uint32_t number);

} // namespace touchline::server
