// Tables and fixtures in the forms that have addresses of their own.
#pragma once

#include "messages/fixtures.hpp"
#include "nodes/front/api/operation_response.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace touchline::front {

/// The media type of workbooks.
inline constexpr const char* xlsx_type
  = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

/// Places by round, for the page.
rendering as_positions();

/// CSV for programs, or, with a country as `locale` has it ("de-AT"), for the people there. The
/// problem names the parameter.
tl::expected<rendering, problem> as_table_csv(const std::string& locale);
tl::expected<rendering, problem> as_fixtures_csv(const std::string& locale, bool played_only);

rendering as_table_workbook();
rendering as_fixtures_workbook();

/// The stadium of each team that a list names as a host of `team`, or as any when it is empty.
using grounds_function
  = std::function<std::map<std::string, std::string>(const FixtureList& list, const std::string&)>;

/// The fixtures of a team, or with an empty key of all. `grounds` may wait.
rendering as_calendar(const std::string& team, grounds_function grounds);

/// Of the answer to a message, when the client would rather have CSV.
std::optional<rendering> csv_of(uint32_t number);

} // namespace touchline::front
