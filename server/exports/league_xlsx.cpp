#include "server/exports/league_xlsx.hpp"

#include "league/files/formats/workbook.hpp"
#include "server/exports/people_sheet.hpp"
#include "server/shared/formats/email_language.hpp"

#include <utility>

namespace touchline::server {

namespace {

std::string workbook_of(const phrase& title, sheet x, std::string_view language) {
  auto shown = for_people(std::move(x), language);
  return league::write_workbook(mail::language_tagged(language).text_of(title), shown.columns,
                                shown.rows);
}

} // namespace

std::string table_workbook(const LeagueTable& table, std::string_view language) {
  return workbook_of(phrase("export.table-sheet", "Table"), table_sheet(table), language);
}

std::string fixtures_workbook(const FixtureList& list, std::string_view language) {
  return workbook_of(phrase("export.matches-sheet", "Matches"), fixture_sheet(list, false),
                     language);
}

} // namespace touchline::server
