// A listener costs nothing for other leagues' events, and archiving does not disturb it.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/partitions/archive_messages.hpp"
#include "tests/support/front/served_node.hpp"

#include <caf/scoped_actor.hpp>

#include <list>

using namespace touchline;
using namespace touchline::testing;
using nlohmann::json;

namespace {

struct watched_node {
  static front::front_configuration settings() {
    front::front_configuration config;
    config.events.poll_ms = 20;
    config.events.streams_per_caller = 100;
    return config;
  }

  http_client& follow(const std::string& league, const std::string& from = {}) {
    header_list headers{admin};
    if (!from.empty())
      headers.emplace_back("Last-Event-ID", from);
    auto& client = clients.emplace_back(node.port());
    BOOST_TEST_REQUIRE(client.follow("/v1/events?league=" + league, headers).status == 200);
    if (from.empty())
      first_id = client.next_block().value().id;
    return client;
  }

  void make_team(const std::string& league, const std::string& name) {
    const auto made
      = node.ask("POST", "/v1/leagues/" + league + "/teams", {admin}, json{{"name", name}}.dump());
    BOOST_TEST_REQUIRE(made.status == 201, made.body);
    BOOST_TEST_REQUIRE(node.league().settle(60'000));
  }

  void archive() {
    const caf::scoped_actor self{node.league().system()};
    const auto& routes = node.league().routes();
    for (uint32_t i = 0; i < routes.partitions(); ++i)
      self->request(routes.here(i), caf::infinite, actors::archive_all{})
        .receive([](const answer& x) { BOOST_TEST(x.text == ""); },
                 [](const caf::error&) { BOOST_FAIL("the partition did not answer"); });
  }

  int64_t count(const std::string& what) const {
    return metric_in(node.ask("GET", "/metrics").body,
                     "touchline_front_stream_records_" + what + "_total");
  }

  served_node node{settings()};
  std::pair<std::string, std::string> admin
    = bearer(node.make_account("admin", LEAGUE_ADMINISTRATOR));
  std::list<http_client> clients;
  std::string first_id;
};

/// The positions of the team manager's next events.
std::vector<int> manager_positions(http_client& client, size_t count) {
  std::vector<int> out;
  while (out.size() < count) {
    const auto event = client.next_event().value();
    BOOST_TEST_REQUIRE(event.event != "gap");
    if (const auto data = json::parse(event.data); data["address"] == "team-manager/en")
      out.push_back(data["position"]);
  }
  return out;
}

} // namespace

BOOST_AUTO_TEST_CASE(only_the_listeners_of_a_league_are_offered_its_records) {
  watched_node x;
  for (int i = 0; i < 50; ++i)
    x.follow("other-" + std::to_string(i) + ".1");
  auto& own = x.follow("en.1");
  for (int i = 0; i < 20; ++i)
    x.make_team("unwatched.1", "Team " + std::to_string(i));
  x.make_team("en.1", "Ash");
  BOOST_TEST(manager_positions(own, 1).front() == 1);
  // A new team writes a record at each of a few entities.
  for (const auto* what : {"decoded", "offered"}) {
    BOOST_TEST(x.count(what) >= 1, what);
    BOOST_TEST(x.count(what) < 10, what);
  }
}

BOOST_AUTO_TEST_CASE(a_listener_whose_place_is_beyond_the_logs_gets_a_gap_and_then_new_events) {
  watched_node x;
  std::string beyond = "zzz";
  for (uint32_t i = 1; i < x.node.league().routes().partitions(); ++i)
    beyond += ".zzz";
  auto& client = x.follow("en.1", beyond);
  BOOST_TEST(client.next_event().value().event == "gap");
  x.make_team("en.1", "Ash");
  BOOST_TEST(manager_positions(client, 1).front() == 1);
}

BOOST_AUTO_TEST_CASE(archiving_neither_repeats_nor_hides_events) {
  watched_node x;
  auto& live = x.follow("en.1");
  x.make_team("en.1", "Ash");
  x.archive();
  x.make_team("en.1", "Elm");
  x.archive();
  auto& resumed = x.follow("en.1", x.first_id);
  x.make_team("en.1", "Oak");
  for (auto* client : {&live, &resumed})
    BOOST_TEST(manager_positions(*client, 3) == (std::vector{1, 2, 3}),
               boost::test_tools::per_element());
}
