// Forecasts as reads of the stats manager, in a real cluster.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "server/forecasts/forecast_queue.hpp"
#include "tests/support/front/served_cluster.hpp"

#include <nlohmann/json.hpp>

#include <memory>
#include <set>
#include <sstream>
#include <vector>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

constexpr auto season = "/v1/leagues/de.1/seasons/2022-23";
constexpr size_t played_in_march = 225;

/// A season of the Bundesliga, with the results of its first matches.
json bundesliga(const std::string& key, size_t played) {
  auto out = json::parse(read_file(project_file("tests/data/seasons/" + key + "/de.1.json")));
  for (auto i = played; i < out["matches"].size(); ++i)
    out["matches"][i].erase("score");
  return out;
}

struct league_in_march : served_cluster {
  league_in_march() {
    start_all();
    token = make_admin(cluster);
    const auto made = send(1, "POST", "/v1/imports?file=2022-23/de.1.json&into=de.1",
                           bundesliga("2022-23", played_in_march));
    BOOST_TEST_REQUIRE(made.status == 200, made.body);
  }

  header_list shown() const { return {{"Authorization", "Bearer " + token}}; }

  http_reply send(uint32_t node, const std::string& method, const std::string& target,
                  const json& body) const {
    return ask(port(node), method, target, shown(), body.dump());
  }

  http_reply get(uint32_t node, const std::string& rest) const {
    return ask(port(node), "GET", season + rest, shown());
  }

  /// Of all nodes together.
  int metric(const std::string& name) const {
    auto sum = 0;
    for (uint32_t node = 1; node <= node_count; ++node) {
      std::istringstream lines{page(port(node), "/metrics")};
      for (std::string line; std::getline(lines, line);)
        if (line.starts_with(name + ' '))
          sum += std::stoi(line.substr(name.size()));
    }
    return sum;
  }

  std::string token;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(a_forecast_is_made_once_for_all_and_anew_when_the_season_changes,
                        league_in_march) {
  std::set<std::string> tags;
  const auto is_new_and_shared = [&] {
    const auto first = get(1, "/forecast");
    BOOST_TEST_REQUIRE(first.status == 200, first.body);
    BOOST_TEST(tags.insert(first.header("etag")).second);
    auto headers = shown();
    headers.emplace_back("If-None-Match", first.header("etag"));
    BOOST_TEST(ask(port(2), "GET", std::string{season} + "/forecast", headers).status == 304);
    BOOST_TEST(get(3, "/forecast").body == first.body);
    return json::parse(first.body);
  };
  // Unless leadership moves in between.
  auto seed = 0;
  BOOST_TEST(eventually([&] {
    const auto made = metric("touchline_forecasts_total");
    const auto question = "/forecast?runs=100&seed=" + std::to_string(++seed);
    for (uint32_t node = 1; node <= node_count; ++node)
      BOOST_TEST(get(node, question).status == 200);
    return metric("touchline_forecasts_total") == made + 1;
  }));
  const auto before = is_new_and_shared();
  BOOST_TEST(before["played"] == played_in_march);

  std::vector<json> open;
  for (const auto& match : json(json::parse(get(1, "/fixtures").body)["fixtures"]))
    if (!match.contains("score"))
      open.push_back(match);
  const json result{
    {"home", open[0]["home"]}, {"away", open[0]["away"]}, {"score", {{"home", 2}, {"away", 0}}}};
  BOOST_TEST(send(2, "POST", std::string{season} + "/results", result).status == 202);
  BOOST_TEST(is_new_and_shared()["played"] == played_in_march + 1);

  const json deduction{
    {"team", open[0]["home"]}, {"points", -30}, {"date", "2023-03-20"}, {"reason", "Debts"}};
  BOOST_TEST(send(3, "POST", std::string{season} + "/adjustments", deduction).status == 200);
  const auto deducted = is_new_and_shared();

  const auto moved = send(1, "PATCH", std::string{season} + "/fixtures/" + open[1]["number"].dump(),
                          {{"date", "2023-05-30"}});
  BOOST_TEST_REQUIRE(moved.status == 200, moved.body);
  BOOST_TEST(is_new_and_shared()["upcoming"].size() == deducted["upcoming"].size() - 1);

  // Whichever node made it: the next leader makes the same bytes.
  const auto last = get(1, "/forecast").body;
  for (uint32_t node = 1; node <= node_count; ++node) {
    cluster.kill(node);
    const auto other = node % node_count + 1;
    BOOST_TEST(eventually([&] { return get(other, "/forecast").status == 200; }));
    BOOST_TEST(get(other, "/forecast").body == last);
    start_all();
  }
}

BOOST_FIXTURE_TEST_CASE(a_question_is_refused_in_a_sentence_when_it_is_wrong_or_one_of_too_many,
                        league_in_march) {
  for (const auto& [query, said] :
       {std::pair{"runs=0", "`runs` must be a number from 1 to 10000."},
        std::pair{"runs=10001", "`runs` must be a number from 1 to 10000."},
        std::pair{"days=401", "`days` must be a number from 1 to 400."},
        std::pair{"after=soon", "is not a valid value for after. Give a round"},
        std::pair{"if=Bochum%3D1-0", "is not a valid value for if. It does not name two teams"},
        std::pair{"colour=red", "Unknown parameter colour"}}) {
    const auto reply = get(1, std::string{"/forecast?"} + query);
    BOOST_TEST(reply.status == 422, query);
    BOOST_TEST(reply.body.find(said) != std::string::npos, reply.body);
  }
  BOOST_TEST(ask(port(1), "GET", "/v1/leagues/de.1/seasons/1900/forecast", shown()).status == 404);

  std::vector<std::unique_ptr<http_client>> askers;
  for (size_t seed = 0; seed < 2 * server::max_waiting_forecasts; ++seed) {
    askers.push_back(std::make_unique<http_client>(port(1)));
    BOOST_TEST_REQUIRE(askers.back()->send(
      std::string{"GET "} + season + "/forecast?runs=2000&seed=" + std::to_string(seed)
      + " HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer " + token + "\r\n\r\n"));
  }
  BOOST_TEST(eventually([&] { return metric("touchline_refused_forecasts_total") > 0; }));
  // What everybody sees first does not stand behind them.
  BOOST_TEST(get(1, "/table").status == 200);
  BOOST_TEST(get(1, "/forecast").status == 200);
  // A node ends in order while some may still wait.
  for (uint32_t node = node_count; node > 1; --node)
    cluster.send(node, SIGTERM);
  BOOST_TEST(cluster.stop(1) == 0);
  auto refused = 0;
  for (auto& asker : askers) {
    const auto reply = asker->receive();
    if (reply.body.find("Too many long-running reads") == std::string::npos)
      continue;
    ++refused;
    BOOST_TEST(reply.header("retry-after") == "1");
  }
  BOOST_TEST(refused > 0);
}

BOOST_AUTO_TEST_CASE(a_node_learns_from_seasons_that_only_other_nodes_have) {
  real_cluster cluster{{.replicas = 1, .partitions = 8}};
  cluster.start_all();
  const auto bring = [&](const std::string& key, size_t played) {
    const auto file = cluster.folder() / (key + ".json");
    write_file(file, bundesliga(key, played).dump());
    const auto done = cluster.ask({"season", "import", file, "--into", "de.1"});
    BOOST_TEST_REQUIRE(done.status == 0, done.err);
  };
  for (const auto* key : {"2012-13", "2014-15", "2018-19", "2020-21"})
    bring(key, 45);
  bring("2022-23", 0);
  // Its key only looks like that of a tier: it is a pyramid of its own, with its own readers.
  const auto youth
    = cluster.ask({"season", "import", cluster.folder() / "2022-23.json", "--into", "de.u19"});
  BOOST_TEST_REQUIRE(youth.status == 0, youth.err);
  BOOST_TEST(cluster.ask_json({"forecast", "de.u19", "2022-23"})["too_few_results"] == true);
  // The command reads all partitions, and makes it in its own process.
  const auto own = cluster.ask_json({"forecast", "de.1", "2022-23", "--runs", "500"});
  BOOST_TEST_REQUIRE(own["too_few_results"] == false);
  const auto sent
    = cluster.ask({"send", "forecast.get", "league=de.1", "season=2022-23", "runs=500"});
  BOOST_TEST_REQUIRE(sent.status == 0, sent.err);
  const auto teams = json::parse(sent.out)["teams"];
  BOOST_TEST_REQUIRE(teams.size() == own["teams"].size(), sent.out);
  for (size_t i = 0; i < teams.size(); ++i)
    BOOST_TEST(teams[i]["places"] == own["teams"][i]["places"]);
}
