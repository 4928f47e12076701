#define BOOST_TEST_DYN_LINK
#include "league/files/formats/workbook.hpp"
#include "league/files/season_reader.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <vector>

using namespace touchline::league;

namespace {

const std::vector<sheet_column> columns{
  {"Date", cell_kind::day, 12},         {"Time", cell_kind::time, 8},
  {"Home", cell_kind::text, 20},        {"Away", cell_kind::text, 20},
  {"Home goals", cell_kind::number, 8}, {"Away goals", cell_kind::number, 8}};

const std::vector<std::vector<std::string>> rows{
  {"2026-09-05", "15:00", "=1+1 & <Ash>", "Bay", "2", "1"},
  {"2026-09-12", "", "Bay", "=1+1 & <Ash>", "", ""}};

} // namespace

BOOST_AUTO_TEST_CASE(what_is_written_is_read_again_and_no_name_is_a_formula) {
  const auto bytes = write_workbook("Matches", columns, rows);
  BOOST_TEST(is_workbook(bytes));
  BOOST_TEST(bytes == write_workbook("Matches", columns, rows));
  const auto sheets = read_workbook(bytes);
  BOOST_TEST_REQUIRE(sheets.has_value(), (sheets ? "" : sheets.error()));
  BOOST_TEST(sheets->at(0).sheet == "Matches");
  BOOST_TEST(sheets->at(0).rows.at(1).cells == rows[0], boost::test_tools::per_element());
  const auto season = read_seasons(bytes, "2026-27/park.xlsx", {});
  BOOST_TEST_REQUIRE(season.has_value(), (season ? "" : season.error().message));
  BOOST_TEST(season->format == "XLSX");
  BOOST_TEST(season->seasons.front().team_name(0) == "=1+1 & <Ash>");
  BOOST_TEST(season->seasons.front().results().size() == 1U);
}

BOOST_AUTO_TEST_CASE(a_damaged_workbook_is_refused) {
  auto bytes = write_workbook("Matches", columns, rows);
  BOOST_TEST(!read_workbook(bytes.substr(0, bytes.size() / 2)).has_value());
  BOOST_TEST(!read_workbook("PK\x03\x04").has_value());
}

BOOST_AUTO_TEST_CASE(a_csv_export_that_was_saved_as_a_workbook_keeps_its_names) {
  const std::vector<std::vector<std::string>> saved{
    {"2026-09-05", "", "'=1+1", "'t Gooi", "2", "1"}};
  const auto bytes = write_workbook("Matches", columns, saved);
  const auto season = read_seasons(bytes, "2026-27/park.xlsx", {}).value().seasons.front();
  BOOST_TEST(season.team_name(0) == "=1+1");
  BOOST_TEST(season.team_name(1) == "'t Gooi");
}
