// A league of two divisions through two rollovers, over HTTP on a real node.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/front/served_node.hpp"

#include <nlohmann/json.hpp>

#include <set>

using namespace touchline;
using namespace touchline::testing;

namespace {

using nlohmann::json;

class served_league {
public:
  json ask(const std::string& method, const std::string& path, const json& body = {}) {
    const auto reply
      = node_.ask(method, "/v1" + path, {bearer(token_), {"Content-Type", "application/json"}},
                  body.is_null() ? "" : body.dump());
    BOOST_TEST_REQUIRE(reply.status / 100 == 2u, method << ' ' << path << ": " << reply.body);
    return json::parse(reply.body);
  }

  void settle() { BOOST_TEST_REQUIRE(node_.league().settle(30'000)); }

  /// The team that is earlier in the alphabet wins each match.
  void play(const std::string& division, const std::string& season) {
    const auto path = "/leagues/" + division + "/seasons/" + season;
    for (const auto list = ask("GET", path + "/fixtures"); const auto& x : list["fixtures"]) {
      const auto home = x["home"] < x["away"] ? 1 : 0;
      ask("POST", path + "/results",
          {{"number", x["number"]}, {"score", {{"home", home}, {"away", 1 - home}}}});
    }
    settle();
  }

  std::string table_of(const std::string& division, const std::string& season) {
    std::set<std::string> keys;
    const auto table = ask("GET", "/leagues/" + division + "/seasons/" + season + "/table");
    for (const auto& row : table["rows"])
      keys.insert(row["team"].get<std::string>());
    return json(keys).dump();
  }

private:
  served_node node_;
  std::string token_ = node_.make_account("sun/boss", LEAGUE_ADMINISTRATOR);
};

} // namespace

BOOST_AUTO_TEST_CASE(squads_follow_their_teams_through_two_rollovers) {
  served_league league;
  league.ask("PATCH", "/pyramids/sun", json::parse(R"({"revision": 0,
    "settings": {"name": "Sunday League"},
    "divisions": [{"league": "sun.2", "name": "Premier", "tier": 1},
      {"league": "sun.1", "name": "One", "tier": 2,
       "promotion": {"league": "sun.2", "up": 1, "down": 1}}]})"));
  const auto add_season = [&league](const std::string& division, const std::string& teams) {
    auto list = json::parse(R"({"league_name": "X", "start": "2026-09-06", "end": "2027-04-25"})");
    for (const auto team : teams)
      list["teams"].push_back({{"team", std::string{team}}, {"name", std::string{team}}});
    league.ask("POST", "/leagues/" + division + "/seasons/2026-27/fixtures", list);
  };
  add_season("sun.2", "abf");
  add_season("sun.1", "cde");
  add_season("sun.7", "xy");
  league.settle();
  const auto listed = league.ask("GET", "/leagues")["leagues"];
  BOOST_TEST_REQUIRE(listed.size() == 3u);
  BOOST_TEST(listed[0] == json::parse(R"({"league": "sun.2", "seasons": ["2026-27"], "cup": false,
    "name": "Premier", "tier": 1, "age_group": "", "former_keys": [], "pyramid": "sun",
    "pyramid_name": "Sunday League"})"));
  BOOST_TEST(listed[2]["name"] == "X");
  league.ask("POST", "/leagues/sun.1/teams/c/players",
             {{"player", {{"name", "Ann"}, {"position", "GK"}, {"shirt_number", 1}}}});
  struct year {
    std::string season, next, premier, division_of_c;
  };
  for (const auto& x : {year{"2026-27", "2027-28", R"(["a","b","c"])", "sun.2"},
                        year{"2027-28", "2028-29", R"(["a","b","d"])", "sun.1"}}) {
    for (const auto* division : {"sun.1", "sun.2", "sun.7"})
      league.play(division, x.season);
    const auto path = "/pyramids/sun/seasons/" + x.season + "/rollover";
    const auto plan = league.ask("POST", path + "/preview", json::object());
    league.ask("POST", path, {{"fingerprint", plan["fingerprint"]}});
    BOOST_TEST(league.table_of("sun.2", x.next) == x.premier);
    league.settle();
    const auto team = league.ask("GET", "/leagues/" + x.division_of_c + "/teams/c");
    BOOST_TEST(team["league"] == x.division_of_c);
    BOOST_TEST(team["season"] == x.next);
    BOOST_TEST(team["squad"][0]["name"] == "Ann");
  }
}
