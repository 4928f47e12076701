// A season that is moved, broken off, awarded, annulled, taken back and adjusted, and that teams
// leave: the same on one node and on three that are being killed, and what a plain model says.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/support/cluster/real_cluster.hpp"
#include "tests/support/league/season_model.hpp"

#include <algorithm>
#include <chrono>
#include <future>
#include <random>
#include <stdexcept>

using namespace touchline::testing;
using nlohmann::json;

namespace {

constexpr uint32_t matches = 12;

const std::string teams = R"([{"team":"a","name":"A"},{"team":"b","name":"B"},)"
                          R"({"team":"c","name":"C"},{"team":"d","name":"D"}])";

/// Every two of four teams twice; d against c is the last match.
std::string fixtures() {
  auto all = json::array();
  for (auto* home : {"a", "b", "c", "d"})
    for (auto* away : {"a", "b", "c", "d"})
      if (std::string{home} != away)
        all.push_back({{"home", home}, {"away", away}, {"date", "2026-09-06"}});
  return all.dump();
}

/// Commands that a seed draws. The last match stays open, and its teams stay in the league, so that
/// the season does not end.
std::vector<std::vector<std::string>> decisions(uint32_t seed) {
  std::mt19937 dice{seed};
  auto draw = [&dice](uint32_t sides) { return std::to_string(dice() % sides); };
  std::vector<std::vector<std::string>> out{{"fixturelist.generate", "league_name=Sunday",
                                             "rules.results_stand_from=50", "teams=" + teams,
                                             "fixtures=" + fixtures()}};
  for (int i = 0; i < 60; ++i) {
    auto number = "number=" + std::to_string(dice() % (matches - 1) + 1);
    const std::vector<std::string> score{"score.home=" + draw(5), "score.away=" + draw(5)};
    const auto leaver = "team=" + std::string{dice() % 2 == 0 ? "a" : "b"};
    const std::vector<std::vector<std::string>> all{
      {"fixture.update", number, "date=2027-01-1" + draw(10), "time=20:0" + draw(10)},
      {"fixture.update", number, "postponed=true", "reason=snow"},
      {"result.create", number, score[0], score[1], "date=2027-02-01"},
      {"result.create", number, "score.award=TO_AWAY", "date=2027-02-01"},
      {"result.create", number, "score.award=TO_NOBODY", "date=2027-02-01"},
      {"result.create", number, "abandoned=ANNULLED", "reason=flood"},
      {"result.create", number, "abandoned=TO_BE_REPLAYED", "reason=fog"},
      {"result.correct", number, score[0], score[1]},
      {"result.withdraw", number},
      {"table.adjust", "team=" + std::string(1, static_cast<char>('a' + dice() % 4)),
       "points=-" + std::to_string(dice() % 5 + 1)},
      {"decision.undo", number},
      {"decision.undo", leaver},
      {"team.withdraw", leaver, "reason=no players"}};
    out.push_back(all[dice() % all.size()]);
  }
  return out;
}

/// A season as its fixture list has it.
season_model model_of(const json& list) {
  season_model out;
  for (auto& x : list["teams"])
    out.teams.insert(x["team"]);
  for (auto& x : list["fixtures"]) {
    auto& match = out.matches.emplace_back();
    match.home = x["home"];
    match.away = x["away"];
    if (!x.contains("score"))
      continue;
    const auto award = x["score"].value("award", "");
    match.result = model_result{x["score"].value("home", 0U), x["score"].value("away", 0U),
                                award == "TO_HOME"     ? 'h'
                                : award == "TO_AWAY"   ? 'a'
                                : award == "TO_NOBODY" ? 'n'
                                                       : '\0'};
  }
  for (auto& x : list["rules"].value("adjustments", json::array()))
    out.given[x["team"]] += x.value("points", 0);
  for (auto& x : list["rules"].value("withdrawn", json::array()))
    if (!x.value("results_stand", false))
      out.struck.insert(x["team"]);
  return out;
}

void check_table(const json& table, const season_model& model) {
  const auto expected = model.table();
  BOOST_TEST(table["rows"].size() == expected.size());
  for (auto& x : table["rows"]) {
    const season_row row{x.value("played", 0), x.value("won", 0),       x.value("drawn", 0),
                         x.value("lost", 0),   x.value("goals_for", 0), x.value("goals_against", 0),
                         x.value("points", 0)};
    BOOST_TEST((expected.contains(x["team"]) && row == expected.at(x["team"])), x.dump());
  }
}

/// The answer to each decision, then the fixture list and the table. It runs on a second thread, so
/// it must not use Boost.Test's macros.
std::vector<std::string> play(const real_cluster& cluster, uint32_t seed) {
  std::vector<std::string> out;
  int sent = 0;
  auto send = [&](std::vector<std::string> message) {
    message.insert(message.begin(), "send");
    message.insert(message.end(), {"league=sunday", "season=2026-27"});
    return message;
  };
  for (auto& x : decisions(seed)) {
    auto message = send(x);
    message.insert(message.end(), {"--id", "d" + std::to_string(++sent)});
    auto done = cluster.ask(message);
    if (done.status != 0) {
      out.push_back(done.err);
      continue;
    }
    // Where it stands among the messages of other entities, and how often it was sent, may differ.
    auto reply = json::parse(done.out);
    reply.erase("position");
    reply.erase("repeated");
    out.push_back(reply.dump());
  }
  auto list = json::parse(cluster.ask(send({"fixturelist.get"})).out);
  const auto model = model_of(list);
  out.push_back(list.dump());
  // The table hears of it a moment later.
  const bool has_all_results = eventually([&] {
    auto table = json::parse(cluster.ask(send({"leaguetable.get"})).out, nullptr, false);
    return table.is_object() && table.value("results", 0U) == model.results();
  });
  if (!has_all_results)
    throw std::runtime_error{"the table does not have every result"};
  out.push_back(cluster.ask(send({"leaguetable.get"})).out);
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(decisions_on_three_nodes_that_are_killed_are_those_on_one) {
  real_cluster one{{.nodes = 1, .replicas = 1}};
  one.start_all();
  const auto expected = play(one, 5);
  check_table(json::parse(expected.back()), model_of(json::parse(expected[expected.size() - 2])));
  real_cluster three;
  three.start_all();
  auto played = std::async(std::launch::async, [&three] { return play(three, 5); });
  auto kills = kill_at_random(three, 3, [&played] {
    return played.wait_for(std::chrono::seconds{0}) != std::future_status::ready;
  });
  const auto found = played.get();
  BOOST_TEST(found == expected, boost::test_tools::per_element());
  BOOST_TEST(kills >= 1);
  three.require_healthy();
  auto audit = three.ask_json({"audit"});
  BOOST_TEST(audit["adds_up"] == true);
  BOOST_TEST(audit["dead_letters"] == 0);
}
