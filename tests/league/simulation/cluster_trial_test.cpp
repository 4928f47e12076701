// The league's program through upgrades, restores, outages, faulty links and changes of nodes.
//
// TOUCHLINE_TRIAL_SEEDS asks for that many fresh seeds instead of the fixed ones. The cluster
// starts with the data that release 0.4.0 wrote, or empty with the program in
// TOUCHLINE_EARLIER_PROGRAM.
#include "tests/support/needs.hpp"
#include "tests/support/paths.hpp"
#include "tests/support/process.hpp"
#include "tests/support/temporary_folder.hpp"
#include "touchline/cluster_testing.hpp"

#include <boost/test/unit_test.hpp>
#include <nlohmann/json.hpp>

#include <cstdlib>
#include <random>
#include <set>

namespace {

using namespace touchline::testing;

/// Piece N creates the team "team-N".
class team_entries : public workload {
public:
  void set_up(program_cluster& cluster) override {
    token_ = cluster.run({"token", "create", "trial", "--allow", "team.create,team.get,team.list"});
    token_.erase(token_.find('\n'));
  }

  outcome work(program_cluster& cluster, uint32_t node, uint64_t number) override {
    const nlohmann::json team{{"name", "Team " + std::to_string(number)}};
    return ask(cluster, node,
               {"POST", teams_path(number), {{"idempotency-key", team_key(number)}}, team.dump()})
      .map([](const auto&) {});
  }

  outcome check(program_cluster& cluster, uint32_t node, uint64_t count) override {
    for (uint64_t first = 1; first <= count; first += teams_of_division) {
      const auto listed = ask(cluster, node, {"GET", teams_path(first)});
      if (!listed)
        return tl::unexpected{listed.error()};
      std::multiset<std::string> found;
      for (const auto& team : listed->at("teams"))
        found.insert(team.at("team").get<std::string>());
      std::multiset<std::string> expected;
      for (auto number = first; number <= count && number < first + teams_of_division; ++number)
        expected.insert(team_key(number));
      if (found != expected)
        throw std::runtime_error{"After " + std::to_string(count) + " entries, " + teams_path(first)
                                 + " lists " + listed->dump()};
    }
    if (count == 0)
      return {};
    // A team's own entity hears of it through a message from the division.
    return ask(cluster, node, {"GET", teams_path(count) + '/' + team_key(count)}, {404})
      .map([](const auto&) {});
  }

private:
  static constexpr uint64_t teams_of_division = 20;

  static std::string team_key(uint64_t number) { return "team-" + std::to_string(number); }

  static std::string teams_path(uint64_t number) {
    return "/v1/leagues/trial." + std::to_string(1 + ((number - 1) / teams_of_division)) + "/teams";
  }

  tl::expected<nlohmann::json, std::string> ask(program_cluster& cluster, uint32_t node,
                                                http_request request,
                                                std::set<int> temporary = {}) const {
    request.headers["authorization"] = "Bearer " + token_;
    const auto response = cluster.request(node, request);
    const auto text = request.method + ' ' + request.target + " returned "
                      + std::to_string(response.status) + ' ' + response.body;
    temporary.insert({0, 429, 503, 504});
    if (temporary.contains(response.status))
      return tl::unexpected{text};
    if (response.status >= 300)
      throw std::runtime_error{text};
    return nlohmann::json::parse(response.body);
  }

  std::string token_;
};

std::string league_program() {
  return std::string{touchline::paths::build} + "/touchline";
}

std::vector<uint64_t> trial_seeds() {
  const auto* fresh = std::getenv("TOUCHLINE_TRIAL_SEEDS");
  if (fresh == nullptr)
    return {1, 2, 3};
  std::vector<uint64_t> out(std::stoul(fresh));
  std::random_device source;
  for (auto& seed : out)
    seed = source();
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(service_returns_after_every_step,
                     *needs("the simulator", program_cluster::is_supported)) {
  trial_options options{.cluster = {.program = league_program()},
                        .make_workload = [] { return std::make_unique<team_entries>(); }};
  const temporary_folder stored;
  if (const auto* earlier = std::getenv("TOUCHLINE_EARLIER_PROGRAM")) {
    options.cluster.earlier_program = earlier;
  } else {
    process tar{stored,
                {"/bin/tar", "-xJf", project_file("tests/data/stored/89018977-three.tar.xz"), "-C",
                 stored.path().string()}};
    BOOST_REQUIRE(tar.wait().status == 0);
    options.cluster.files = stored.path() / "three";
    options.cluster.name = "stored";
    options.cluster.settings = R"(touchline { encryption { key-file = "storage.key" } })";
    const auto nodes = program_cluster{options.cluster, 1}.run({"nodes"});
    BOOST_TEST(nodes.find("upgrade finish") != std::string::npos, nodes);
  }
  for (const auto seed : trial_seeds()) {
    const auto result = run_trial(options, seed);
    BOOST_TEST_REQUIRE(result.problem.empty(), result.report);
  }
}

BOOST_AUTO_TEST_CASE(emails_reach_the_test,
                     *needs("the simulator", program_cluster::is_supported)) {
  program_cluster cluster{{.program = league_program(), .nodes = 1, .settings = R"(
    mail {
      server = "mail.simulator"
      port = 25
      tls = "none"
      from = "league@example.org"
      address = "https://league.example.org"
      alerts { to = "operator@example.org" }
    })"},
                          1};
  cluster.run({"alerts", "test"});
  BOOST_TEST_REQUIRE(cluster.emails().size() == 1U);
  BOOST_TEST(cluster.emails()[0].find("operator@example.org") != std::string::npos);
}
