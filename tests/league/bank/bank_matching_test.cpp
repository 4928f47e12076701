// Payments are matched to clubs by reference, then by name, then by amount.
#define BOOST_TEST_DYN_LINK
#include "league/bank/bank_matching.hpp"

#include <boost/test/unit_test.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

using namespace touchline::league;

namespace {

std::string suggestion(const std::string& text, std::int64_t amount = 1) {
  const std::vector<bank_payer> payers{
    {{"PARK107"}, {"INV-0012"}, {"Park Rangers FC"}, {120, 35, 35}},
    {{"PARK1071"}, {"INV-0120"}, {"Queens Park Rangers"}, {120}},
    {{"MILL109"}, {}, {"Millbrook Rovers", "Rose & Crown"}, {120, 60}},
    {{"MILL110"}, {}, {"Millbrook Royals", "SV Grün-Weiß Aich"}, {240, -10}}};
  const auto match = match_bank_lines({{.amount = amount, .text = text}}, payers).at(0);
  const std::array names{"", "reference ", "name ", "amount "};
  return match.by == bank_match::basis::none
           ? "none"
           : names.at(static_cast<std::size_t>(match.by)) + std::to_string(match.payer);
}

} // namespace

BOOST_AUTO_TEST_CASE(references_match_however_they_are_typed) {
  for (const auto* text : {"park 107", "Ref.Park-107.", "REFPARK107FEES", "P A R K 1 0 7",
                           "PARK107 1 TEAM", "inv12", "Invoice #0012", "MILLBROOK ROVERS PARK107"})
    BOOST_TEST(suggestion(text, 240) == "reference 0", text);
  BOOST_TEST(suggestion("PARK1071") == "reference 1");
  BOOST_TEST(suggestion("PARK1072") == "none");
  BOOST_TEST(suggestion("PARK107 MILL109", 35) == "none");
}

BOOST_AUTO_TEST_CASE(names_match_as_banks_write_them) {
  BOOST_TEST(suggestion("FPI PARK RANGERS 14SEP", 240) == "name 0");
  BOOST_TEST(suggestion("QUEENS PARK RANGERS") == "name 1");
  BOOST_TEST(suggestion("QUEENS PARK RANGERS FC") == "name 1");
  BOOST_TEST(suggestion("MILLBROOK ROV FEES") == "name 2");
  BOOST_TEST(suggestion("ROSE AND CROWN") == "name 2");
  BOOST_TEST(suggestion("GRUEN-WEISS AICH E.V.") == "name 3");
  BOOST_TEST(suggestion("MILLBROOK RO") == "none");
  BOOST_TEST(suggestion("MILLBROOK RO", 120) == "name 2");
  BOOST_TEST(suggestion("MILLBROOK RO", 35) == "none");
  BOOST_TEST(suggestion("MILLBROOK COUNCIL") == "none");
}

BOOST_AUTO_TEST_CASE(an_amount_matches_if_only_one_club_owes_it) {
  BOOST_TEST(suggestion("J SMITH", 35) == "amount 0");
  BOOST_TEST(suggestion("J SMITH", 120) == "none");
  BOOST_TEST(suggestion("J SMITH", -10) == "none");
}

BOOST_AUTO_TEST_CASE(thousands_of_similar_names_are_told_apart) {
  std::vector<bank_payer> payers;
  std::vector<bank_line> lines;
  for (std::size_t i = 0; i < max_bank_lines; ++i) {
    payers.push_back({.names = {"Millbrook Rovers " + std::to_string(i)}, .amounts = {120}});
    lines.push_back({.amount = 120, .text = payers.back().names[0]});
  }
  const auto matches = match_bank_lines(lines, payers);
  for (std::size_t i = 0; i < lines.size(); ++i)
    BOOST_TEST_REQUIRE(matches[i].payer == i);
}
