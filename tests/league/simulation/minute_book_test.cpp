// The minute book of a season: what was decided, by whom and why, read from a real node's records.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/league/competitions/seasons.hpp"
#include "messages/runtime/accounts.hpp"
#include "server/history/minute_book.hpp"
#include "server/shared/reads/known_seasons.hpp"
#include "tests/support/actors/test_node.hpp"

using namespace touchline;
using namespace touchline::testing;
using boost::test_tools::per_element;

namespace {

constexpr auto address = "fixture-manager/sunday/2026-27";

template <class Message>
Message about(Message x = {}) {
  x.set_league("sunday");
  x.set_season("2026-27");
  return x;
}

FixtureListGenerate small_list() {
  auto out = about<FixtureListGenerate>();
  out.set_league_name("Sunday League");
  for (auto* team : {"Ash", "Elm", "Oak"}) {
    auto& x = *out.add_teams();
    x.set_name(team);
    x.set_team(std::string{static_cast<char>(team[0] + 'a' - 'A')} + (team + 1));
  }
  out.set_start("2026-09-06");
  out.set_end("2027-05-30");
  for (auto [home, away] : {std::pair{"ash", "elm"}, std::pair{"elm", "oak"}}) {
    auto& x = *out.add_fixtures();
    x.set_number(static_cast<uint32_t>(out.fixtures_size()));
    x.set_home(home);
    x.set_away(away);
    x.set_date("2026-12-13");
  }
  return out;
}

/// "ann: Ash v Elm finished 2-1. (fog)" for each entry.
std::vector<std::string> lines_of(test_node& node, const server::minute_filter& wanted = {}) {
  std::vector<std::string> out;
  server::history_reader reader{node.runtime().store()};
  auto minutes = server::read_minutes(reader, address, wanted);
  BOOST_TEST_REQUIRE(minutes.has_value());
  for (auto& x : minutes->minutes)
    out.push_back(x.by.account() + ": " + x.text + (x.reason.empty() ? "" : " (" + x.reason + ')'));
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_season_has_a_minute_book) {
  test_node node;
  node.client().speak_for({"sunday/ann", LEAGUE_ADMINISTRATOR, "http"});
  auto send = [&](const std::string& id, const auto& message) {
    auto reply = node.ask(id, message);
    BOOST_TEST(reply.ok(), reply.text);
    BOOST_TEST(node.settle());
  };
  send("list", small_list());
  auto move = about<FixtureUpdate>();
  move.set_number(1);
  move.set_date("2026-12-20");
  move.set_time("20:00");
  move.set_reason("pitch frozen");
  send("move", move);
  node.client().speak_for({"sunday/bob", LEAGUE_ADMINISTRATOR, "http"});
  auto result = about<ResultCreate>();
  result.set_number(1);
  result.mutable_score()->set_home(2);
  result.mutable_score()->set_away(1);
  send("result", result);
  auto adjust = about<TableAdjust>();
  adjust.set_team("elm");
  adjust.set_points(-3);
  adjust.set_reason("accounts");
  send("adjust", adjust);
  const std::vector<std::string> all{
    "sunday/ann: The fixtures were created: 2 matches for 3 teams.",
    "sunday/ann: Ash v Elm was moved from 2026-12-13 to 2026-12-20 20:00. (pitch frozen)",
    "sunday/bob: Ash v Elm finished 2-1.", "sunday/bob: 3 points deducted from Elm. (accounts)"};
  BOOST_TEST(lines_of(node) == all, per_element());
  node.restart();
  BOOST_TEST(lines_of(node) == all, per_element());
  BOOST_TEST(lines_of(node, {.match = 1}) == (std::vector{all[1], all[2]}), per_element());
  BOOST_TEST(lines_of(node, {.team = "elm"}) == (std::vector{all[1], all[2], all[3]}),
             per_element());
  BOOST_TEST(lines_of(node, {.limit = 1}) == std::vector{all[3]}, per_element());
  server::history_reader reader{node.runtime().store()};
  auto last = server::read_minutes(reader, address, {.limit = 1});
  BOOST_TEST(lines_of(node, {.before = {last->minutes.front().position}}).size() == 3u);
}

BOOST_AUTO_TEST_CASE(a_season_that_was_removed_or_only_asked_for_is_not_there) {
  test_node node;
  const auto& store = node.runtime().store();
  auto seasons = [&] { return server::seasons_of(store, "sunday", 10).value(); };
  BOOST_TEST(node.ask("list", small_list()).ok());
  BOOST_TEST(node.settle());
  BOOST_TEST(seasons() == std::vector<std::string>{"2026-27"}, per_element());
  BOOST_TEST(node.ask("remove", about<SeasonRemove>()).ok());
  BOOST_TEST(node.settle());
  BOOST_TEST(seasons().empty());
  BOOST_TEST(node.ask("list again", small_list()).ok());
  BOOST_TEST(node.settle());
  BOOST_TEST(seasons().size() == 1u);
}
