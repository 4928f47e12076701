#include "server/exports/league_xlsx.hpp"

#include "league/files/formats/workbook.hpp"
#include "server/exports/league_rows.hpp"

#include <utility>

namespace touchline::front {

namespace {

std::string workbook_of(const std::string& title, sheet x) {
  auto shown = for_people(std::move(x));
  return league::write_workbook(title, shown.columns, shown.rows);
}

} // namespace

std::string table_workbook(const LeagueTable& table) {
  return workbook_of("Table", table_sheet(table));
}

std::string fixtures_workbook(const FixtureList& list) {
  return workbook_of("Matches", fixture_sheet(list, false));
}

} // namespace touchline::front
