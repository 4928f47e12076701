// Tables and fixtures as XLSX workbooks.
#pragma once

#include "messages/league/competitions/tables.hpp"
#include "messages/league/matches/fixtures.hpp"

#include <string>

namespace touchline::front {

/// Workbooks that open in any spreadsheet program. No name is read as a formula.
std::string table_workbook(const LeagueTable& table);
std::string fixtures_workbook(const FixtureList& list);

} // namespace touchline::front
