// Nodes in this process, and the asynchronous client.
#include <boost/test/unit_test.hpp>

#include "messages/league/administration/league_deletion.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/cluster/peers/connection_watch.hpp"
#include "server/league_application.hpp"
#include "tests/support/free_port.hpp"
#include "tests/support/front/served_cluster.hpp"
#include "tests/system/embedding/requests.hpp"
#include "touchline/node.hpp"

#include <atomic>
#include <csignal>
#include <future>
#include <thread>

using namespace touchline;
using namespace touchline::testing;

namespace {

auto start_with(const node_options& options) {
  return node::start(league_application(), options);
}

struct single_server {
  work_folder folder;
  std::string file = folder / "single.conf";

  single_server() { configure(""); }

  void configure(const std::string& more) const {
    write_file(file, "touchline {\n  partitions = 2\n  data-directory = \"data\"\n}\n" + more);
  }
};

/// Four threads send the same 100 commands each, all at once, while `meanwhile` runs.
void check_concurrent_commands(client& sender, const std::string& prefix,
                               const std::function<void()>& meanwhile) {
  const auto send = [&] {
    std::vector<std::future<client_result<TeamCreate>>> replies;
    for (size_t i = 0; i < 100; ++i) {
      const auto name = prefix + std::to_string(i);
      replies.push_back(sender.ask_async(team_in(prefix + std::to_string(i % 10), name), name));
    }
    std::string wrong;
    for (size_t i = 0; i < replies.size(); ++i)
      if (const auto x = replies[i].get(); !x || x->team() != prefix + std::to_string(i))
        wrong = x ? x->team() : x.error().text.text();
    return wrong;
  };
  std::vector<std::future<std::string>> threads(4);
  for (auto& x : threads)
    x = std::async(std::launch::async, send);
  meanwhile();
  for (auto& x : threads)
    BOOST_TEST(x.get() == "");
  BOOST_TEST(sender.in_flight() == 0U);
  const auto list = sender.read(teams_in(prefix + '0'), read_consistency::linearizable);
  BOOST_TEST(value_of(list).teams_size() == 10);
}

} // namespace

BOOST_FIXTURE_TEST_CASE(a_single_server_serves_stops_and_starts_again, single_server) {
  const auto port = free_port();
  configure("front {\n  unready = 0s\n  listen = \"127.0.0.1:" + std::to_string(port) + "\"\n}\n");
  auto server = value_of(start_with({file}));
  BOOST_TEST_REQUIRE(outcome_of(server.wait_until_ready(test_patience)) == OK);
  BOOST_TEST(ask(port, "GET", "/readyz").status == 200);
  BOOST_TEST(!start_with({file}).has_value());

  auto last = server.client().ask_async(team_in("en.1"));
  server.stop();
  server.stop();
  BOOST_TEST(value_of(last.get()).team() == "ash");
  BOOST_TEST(!server.failure().has_value());
  BOOST_TEST(ask(port, "GET", "/readyz").status == 0);
  BOOST_TEST(outcome_of(server.client().ask(teams_in("en.1"))) == UNAVAILABLE);
  BOOST_TEST(outcome_of(server.wait_until_ready(test_patience)) == UNAVAILABLE);

  server = value_of(start_with({file}));
  BOOST_TEST(value_of(server.client().ask(teams_in("en.1"))).teams_size() == 1);
  // An effect deletes the league.
  PyramidDelete deletion;
  deletion.set_pyramid("en");
  deletion.set_confirm("en");
  deletion.set_grace_days(0);
  BOOST_TEST_REQUIRE(eventually([&] { return server.client().ask(deletion).has_value(); }));
  BOOST_TEST(eventually([&] {
    const auto list = server.client().ask(teams_in("en.1"));
    return !list || list->teams().empty();
  }));
}

BOOST_FIXTURE_TEST_CASE(a_single_server_keeps_an_idle_connection, single_server) {
  const auto server = value_of(start_with({file}));
  nodes::configuration config;
  config.data_directory = folder / "data";
  const auto access = value_of(nodes::connect_access(nodes::find_door(config).value(), config));
  BOOST_TEST_REQUIRE(eventually([&] { return !!access->routes().at(0); }));
  const auto connection = access->routes().at(0);
  std::this_thread::sleep_for(std::chrono::milliseconds{2 * cluster::watch_options{}.silence_ms});
  BOOST_TEST((access->routes().at(0) == connection));
}

BOOST_FIXTURE_TEST_CASE(wrong_options_start_nothing, single_server) {
  const real_cluster cluster;
  for (const auto& wrong : std::vector<node_options>{{folder / "missing.conf"},
                                                     {file, 1},
                                                     {.config = file, .timeout = {}},
                                                     {.config = file, .max_in_flight = 0},
                                                     {cluster.config_file(), 9},
                                                     {cluster.config_file(), 1, "no port"}})
    BOOST_TEST(outcome_of(start_with(wrong)) == INVALID_ARGUMENT);
  BOOST_TEST(!std::filesystem::exists(folder / "data"));
}

BOOST_FIXTURE_TEST_CASE(signals_stay_with_the_program, single_server) {
  auto server = value_of(start_with({file}));
  auto connected = value_of(client::connect(league_application(), {file}));
  value_of(connected.ask(team_in("en.1")));
  for (const int signal : {SIGINT, SIGTERM, SIGHUP}) {
    sigset_t wanted;
    sigset_t before;
    sigemptyset(&wanted);
    sigaddset(&wanted, signal);
    ::pthread_sigmask(SIG_BLOCK, &wanted, &before);
    BOOST_TEST(sigismember(&before, signal) == 0);
    // This ends the test if any other thread accepts the signal.
    ::kill(::getpid(), signal);
    const timespec timeout{test_patience.count(), 0};
    BOOST_TEST(::sigtimedwait(&wanted, nullptr, &timeout) == signal);
    ::pthread_sigmask(SIG_SETMASK, &before, nullptr);
  }
  value_of(server.client().ask(teams_in("en.1")));
}

BOOST_FIXTURE_TEST_CASE(a_slow_callback_fills_the_client_but_not_the_node, single_server) {
  std::atomic<int> called = 0;
  std::atomic<bool> is_released = false;
  auto server = value_of(start_with({.config = file, .max_in_flight = 2}));
  auto& own = server.client();
  const auto slow = [&](const client_result<TeamCreate>&) {
    called += own.ask(teams_in("en.1")).has_value() ? 1 : 0;
    if (eventually([&] { return is_released.load(); }))
      throw std::runtime_error{"a mistake in a callback"};
  };
  const auto count = [&](const client_result<TeamList>& list) { called += list->teams_size(); };
  // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): std::function frees its closure.
  BOOST_TEST(outcome_of(own.ask_then(team_in("en.1"), slow)) == OK);
  BOOST_TEST_REQUIRE(eventually([&] { return called == 1; }));
  BOOST_TEST(outcome_of(own.ask_then(teams_in("en.1"), count)) == OK);
  value_of(own.ask(team_in("de.1")));
  BOOST_TEST(outcome_of(own.read_then(teams_in("en.1"), read_consistency::linearizable, count))
             == OK);
  BOOST_TEST(outcome_of(own.ask_then(teams_in("en.1"), count)) == OVERLOADED);
  BOOST_TEST(outcome_of(own.ask(teams_in("en.1"))) == OVERLOADED);
  is_released = true;
  BOOST_TEST(eventually([&] { return called == 3; }));
  BOOST_TEST(own.in_flight() == 0U);
}

BOOST_AUTO_TEST_CASE(destroying_a_client_answers_its_requests) {
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  std::future<client_result<TeamCreate>> waiting;
  std::vector<ErrorCode> seen;
  {
    auto sender = value_of(client::connect(league_application(), {cluster.config_file()}));
    cluster.kill(1);
    waiting = sender.ask_async(team_in("en.1"));
    const auto retry = [&](const client_result<TeamCreate>& reply) {
      seen = {outcome_of(reply), outcome_of(sender.ask(team_in("de.1")))};
    };
    BOOST_TEST(outcome_of(sender.ask_then(team_in("de.1"), retry)) == OK);
  }
  BOOST_TEST(outcome_of(waiting.get()) == UNAVAILABLE);
  BOOST_TEST((seen == std::vector{UNAVAILABLE, UNAVAILABLE}));
}

BOOST_AUTO_TEST_CASE(a_node_of_a_cluster_waits_for_a_majority_and_hands_over_when_it_stops) {
  served_cluster served{"0s"};
  auto& cluster = served.cluster;
  auto first = value_of(start_with({cluster.config_file(), 1}));
  BOOST_TEST(outcome_of(first.wait_until_ready(std::chrono::milliseconds{300}))
             == DEADLINE_EXCEEDED);
  auto second = value_of(start_with({cluster.config_file(), 2}));
  cluster.start(3);
  BOOST_TEST_REQUIRE(outcome_of(first.wait_until_ready(test_patience)) == OK);
  BOOST_TEST(ask(served.port(1), "GET", "/openapi.json").status == 200);
  cluster.require_healthy({1, 2, 3});
  auto connected = value_of(client::connect(league_application(), {cluster.config_file()}));
  check_concurrent_commands(connected, "far", [] {});
  BOOST_TEST_REQUIRE(eventually([&] { return !cluster.is_led_without(1); }));
  check_concurrent_commands(second.client(), "own", [&] { first.stop(); });
  BOOST_TEST(eventually([&] { return cluster.is_led_without(1); }));
  BOOST_TEST(!cluster.has_said(3, "lost the leader, node 1"), cluster.log(3));
}

BOOST_AUTO_TEST_CASE(a_node_joins_and_reports_that_it_was_removed) {
  real_cluster cluster{{.nodes = 1, .replicas = 1}};
  cluster.start_all();
  cluster.resize(2);
  std::atomic<int> failures = 0;
  auto joined = value_of(start_with({.config = cluster.config_file(),
                                     .id = 2,
                                     .join = cluster.address(1),
                                     .on_failure = [&](const refusal&) { ++failures; }}));
  BOOST_TEST_REQUIRE(outcome_of(joined.wait_until_ready(test_patience)) == OK);
  value_of(joined.client().ask(team_in("en.1")));
  cluster.require_healthy({1, 2});
  printed_by(cluster.ask({"nodes", "drain", "2"}));
  BOOST_TEST(eventually([&] { return cluster.ask({"nodes", "remove", "2"}).status == 0; }));
  BOOST_TEST_REQUIRE(eventually([&] { return failures == 1; }));
  BOOST_TEST(joined.failure()->text.text().starts_with("Node 2 was removed"));
  BOOST_TEST(outcome_of(joined.wait_until_ready(test_patience)) == CONFLICT);
  BOOST_TEST(outcome_of(joined.client().ask(teams_in("en.1"))) == UNAVAILABLE);
}
