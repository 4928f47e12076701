// Real seasons with what their leagues decided in their course: each ends as it did.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/actors/played_season.hpp"
#include "tests/support/paths.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <optional>
#include <set>
#include <sstream>

using namespace touchline;
using namespace touchline::testing;
using boost::test_tools::per_element;

namespace {

struct real_match {
  std::string date;
  std::string home;
  std::string away;
  std::optional<std::pair<uint32_t, uint32_t>> goals;
};

std::vector<real_match> matches_of(const std::string& season) {
  std::ifstream in{std::filesystem::path{touchline::paths::source} / "tests/data/decided"
                   / (season + ".csv")};
  std::vector<real_match> out;
  std::string line;
  for (std::getline(in, line); std::getline(in, line);) {
    std::istringstream cells{line};
    auto& x = out.emplace_back();
    std::string home;
    std::string away;
    std::getline(cells, x.date, ',');
    std::getline(cells, x.home, ',');
    std::getline(cells, x.away, ',');
    std::getline(cells, home, ',');
    std::getline(cells, away, ',');
    if (!home.empty())
      x.goals = {static_cast<uint32_t>(std::stoul(home)), static_cast<uint32_t>(std::stoul(away))};
  }
  return out;
}

FixtureListGenerate list_of(const std::vector<real_match>& matches, const std::string& rule_set,
                            int year, uint32_t tier) {
  FixtureListGenerate out;
  out.set_league_name("The League");
  auto& rules = *out.mutable_rules();
  rules.set_rule_set(rule_set);
  rules.set_start_year(year);
  rules.set_tier(tier);
  std::set<std::string> teams;
  for (auto& x : matches) {
    teams.insert({x.home, x.away});
    auto& fixture = *out.add_fixtures();
    fixture.set_number(static_cast<uint32_t>(out.fixtures_size()));
    fixture.set_date(x.date);
    fixture.set_home(x.home);
    fixture.set_away(x.away);
  }
  for (auto& x : teams) {
    auto& team = *out.add_teams();
    team.set_team(x);
    team.set_name(x);
  }
  return out;
}

/// A season that is played day by day.
class real_season {
public:
  real_season(std::vector<real_match> matches, const FixtureListGenerate& list)
    : matches_{std::move(matches)},
      league{list} {}

  /// Records what was played before a day.
  void play_until(const std::string& day) {
    for (size_t i = 0; i < matches_.size(); ++i)
      if (const auto& x = matches_[i]; x.goals && x.date < day && played_.insert(i).second)
        league.take(result_of(static_cast<uint32_t>(i) + 1, x.goals->first, x.goals->second));
  }

  /// The match was broken off; it is recorded by hand.
  uint32_t keep(const std::string& home, const std::string& away) {
    auto at
      = std::ranges::find_if(matches_, [&](auto& x) { return x.home == home && x.away == away; });
    auto place = static_cast<size_t>(at - matches_.begin());
    played_.insert(place);
    return static_cast<uint32_t>(place) + 1;
  }

  void adjust(const std::string& team, int32_t points, const std::string& date,
              const std::string& reason) {
    auto message = adjustment(team, points);
    message.set_date(date);
    message.set_reason(reason);
    league.take(message);
  }

  Standing row(const std::string& team) {
    for (auto table = league.table(); auto& x : table.rows())
      if (x.team() == team)
        return x;
    return {};
  }

private:
  std::vector<real_match> matches_;
  std::set<size_t> played_;

public:
  played_season league;
};

/// "fulham 90" for each row.
lines points_of(const LeagueTable& table) {
  lines out;
  for (auto& x : table.rows())
    out.push_back(x.team() + ' ' + std::to_string(x.points()));
  return out;
}

lines keys_of(const google::protobuf::RepeatedPtrField<std::string>& x) {
  return {x.begin(), x.end()};
}

} // namespace

BOOST_AUTO_TEST_CASE(derby_loses_21_points_in_the_course_of_a_season_and_goes_down) {
  auto matches = matches_of("2021-22.en.2");
  auto list = list_of(matches, "england", 2021, 2);
  list.mutable_rules()->set_relegated(3);
  real_season season{matches, list};
  season.play_until("2021-09-22");
  season.adjust("derby", -12, "2021-09-22", "administration");
  BOOST_TEST(season.row("derby").points() == -2);
  BOOST_TEST(season.row("derby").position() == 24u);
  season.play_until("2021-11-16");
  season.adjust("derby", -9, "2021-11-16", "accounts");
  season.adjust("reading", -6, "2021-11-17", "accounts");
  season.play_until("9999");
  BOOST_TEST(
    points_of(season.league.table())
      == (lines{"fulham 90",           "bournemouth 88",  "huddersfield 82",  "forest 80",
                "sheffield-united 75", "luton 75",        "middlesbrough 70", "blackburn 69",
                "millwall 69",         "west-brom 67",    "qpr 66",           "coventry 64",
                "preston 64",          "stoke 62",        "swansea 61",       "blackpool 60",
                "bristol-city 55",     "cardiff 53",      "hull 51",          "birmingham 47",
                "reading 41",          "peterborough 37", "derby 34",         "barnsley 30"}),
    per_element());
  BOOST_TEST(season.row("derby").note()
             == "12 points deducted on 2021-09-22: administration; 9 points deducted on "
                "2021-11-16: accounts");
  BOOST_TEST_REQUIRE(season.league.completed.size() == 1u);
  BOOST_TEST(keys_of(season.league.completed[0].relegated())
               == (lines{"peterborough", "derby", "barnsley"}),
             per_element());
}

BOOST_AUTO_TEST_CASE(bury_are_expelled_and_the_season_is_decided_on_points_per_game) {
  auto matches = matches_of("2019-20.en.3");
  auto played = list_of(matches, "england", 2019, 3);
  auto with_bury = matches;
  for (auto& x : played.teams())
    for (auto home : {true, false})
      with_bury.push_back(
        {"2020-01-01", home ? x.team() : "bury", home ? "bury" : x.team(), std::nullopt});
  auto list = list_of(with_bury, "england", 2019, 3);
  list.mutable_rules()->set_promoted(2);
  list.mutable_rules()->set_play_offs(4);
  list.mutable_rules()->set_relegated(3);
  real_season season{with_bury, list};
  season.adjust("bolton", -12, "2019-08-03", "administration");
  season.play_until("2019-08-27");
  TeamWithdraw expelled;
  expelled.set_team("bury");
  expelled.set_date("2019-08-27");
  BOOST_TEST(season.league.answer<Changes>(expelled).changed() == 46u);
  season.play_until("9999");
  SeasonClose close;
  close.set_how(ON_POINTS_PER_GAME);
  close.set_reason("pandemic");
  BOOST_TEST(season.league.answer<Changes>(close).changed() == 106u);
  lines order;
  for (auto table = season.league.table(); auto& x : table.rows())
    order.push_back(x.team());
  BOOST_TEST(order
               == (lines{"coventry",  "rotherham",    "wycombe",    "oxford",         "portsmouth",
                         "fleetwood", "peterborough", "sunderland", "doncaster",      "gillingham",
                         "ipswich",   "burton",       "blackpool",  "bristol-rovers", "shrewsbury",
                         "lincoln",   "accrington",   "rochdale",   "mk-dons",        "wimbledon",
                         "tranmere",  "southend",     "bolton"}),
             per_element());
  auto play_off = [&](const char* home, const char* away, uint32_t for_home, uint32_t for_away,
                      uint32_t shootout_home = 0, uint32_t shootout_away = 0) {
    auto x = result_of(0, for_home, for_away);
    x.set_home(home);
    x.set_away(away);
    x.mutable_score()->set_shootout_home(shootout_home);
    x.mutable_score()->set_shootout_away(shootout_away);
    season.league.take(x);
  };
  play_off("fleetwood", "wycombe", 1, 4);
  play_off("portsmouth", "oxford", 1, 1);
  play_off("wycombe", "fleetwood", 2, 2);
  play_off("oxford", "portsmouth", 1, 1, 5, 4);
  // On neutral ground the better placed team is named first.
  play_off("wycombe", "oxford", 2, 1);
  BOOST_TEST_REQUIRE(season.league.completed.size() == 1u);
  BOOST_TEST(keys_of(season.league.completed[0].promoted())
               == (lines{"coventry", "rotherham", "wycombe"}),
             per_element());
  BOOST_TEST(keys_of(season.league.completed[0].relegated())
               == (lines{"tranmere", "southend", "bolton"}),
             per_element());
}

BOOST_AUTO_TEST_CASE(two_matches_that_were_abandoned_are_replayed_and_points_are_taken) {
  auto matches = matches_of("2021-22.fr.1");
  auto list = list_of(matches, "france", 2021, 1);
  list.mutable_rules()->set_relegated(2);
  real_season season{matches, list};
  auto break_off = [&](const char* home, const std::string& until, uint32_t for_home) {
    auto number = season.keep(home, "marseille");
    season.play_until(until);
    auto before = season.row("marseille").played();
    auto abandoned = result_of(number, for_home, 0);
    abandoned.set_abandoned(TO_BE_REPLAYED);
    abandoned.set_reason("a player was hit");
    season.league.take(abandoned);
    BOOST_TEST(season.row("marseille").played() == before);
    BOOST_TEST(season.league.fixture(number).state() == ABANDONED);
    return number;
  };
  auto replay
    = [&](uint32_t number, const std::string& date, uint32_t for_home, uint32_t for_away) {
        season.play_until(date);
        season.league.take(update_of(number, date, "21:00"));
        season.league.take(result_of(number, for_home, for_away));
      };
  auto first = break_off("nice", "2021-08-23", 1);
  season.adjust("nice", -1, "2021-09-08", "the match against Marseille");
  replay(first, "2021-10-27", 1, 1);
  auto second = break_off("lyon", "2021-11-22", 0);
  season.adjust("lyon", -1, "2021-12-08", "the match against Marseille");
  replay(second, "2022-02-01", 2, 1);
  season.play_until("9999");
  BOOST_TEST(
    points_of(season.league.table())
      == (lines{"paris 86",      "marseille 71", "monaco 69",        "rennes 66", "nice 66",
                "strasbourg 63", "lens 62",      "lyon 61",          "nantes 55", "lille 55",
                "brest 48",      "reims 46",     "montpellier 43",   "angers 41", "troyes 38",
                "lorient 36",    "clermont 36",  "saint-etienne 32", "metz 31",   "bordeaux 31"}),
    per_element());
  BOOST_TEST(season.league.completed.size() == 1u);
}
