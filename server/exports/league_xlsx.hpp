// Tables and fixtures as XLSX workbooks.
#pragma once

#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"

#include <string>
#include <string_view>

namespace touchline::server {

/// Workbooks that open in any spreadsheet program. No name is read as a formula. For `language`,
/// see `for_people`.
std::string table_workbook(const LeagueTable& table, std::string_view language = {});
std::string fixtures_workbook(const FixtureList& list, std::string_view language = {});

} // namespace touchline::server
