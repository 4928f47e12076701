// The rules of a match, against the cases that the page's copy is tested with too.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "league/files/dates/written_day.hpp"
#include "league/names/short_year.hpp"
#include "messages/league/matches/match_rules.hpp"
#include "tests/support/paths.hpp"

#include <google/protobuf/util/json_util.h>
#include <nlohmann/json.hpp>

#include <fstream>

using namespace touchline;

namespace {

template <class Message>
Message message_of(const nlohmann::json& value) {
  Message result;
  BOOST_TEST_REQUIRE(google::protobuf::util::JsonStringToMessage(value.dump(), &result).ok());
  return result;
}

} // namespace

BOOST_AUTO_TEST_CASE(the_shared_cases_hold) {
  const auto cases = nlohmann::json::parse(
    std::ifstream{std::string{touchline::paths::source} + "/tests/data/match_rules.json"});
  const auto rules = message_of<SeasonRules>(cases.at("rules"));
  BOOST_TEST_REQUIRE(!cases.at("matches").empty());
  for (const auto& x : cases.at("matches"))
    BOOST_TEST_CONTEXT(x.at("name")) {
      const auto match = message_of<Fixture>(x.at("match"));
      BOOST_TEST(is_open(match) == x.at("open").get<bool>());
      BOOST_TEST(is_scheduled(match) == x.at("scheduled").get<bool>());
      BOOST_TEST(is_void(match) == x.at("void").get<bool>());
      BOOST_TEST(is_struck(rules, match) == x.at("struck").get<bool>());
      BOOST_TEST(counts_in_table(rules, match) == x.at("counts").get<bool>());
    }
  for (const auto& x : cases.at("scores"))
    BOOST_TEST(is_same_score(message_of<Score>(x.at("a")), message_of<Score>(x.at("b")))
               == x.at("same").get<bool>());
}

BOOST_AUTO_TEST_CASE(two_digits_are_a_year_from_1970_to_2069) {
  BOOST_TEST(league::year_of_two_digits(0) == 2000);
  BOOST_TEST(league::year_of_two_digits(69) == 2069);
  BOOST_TEST(league::year_of_two_digits(70) == 1970);
  BOOST_TEST(league::read_written_day("25/12/75", 0).value().certain()->year == 1975);
}
