// touchline/cluster_testing.hpp, with the two releases of the booking example.
#include "nodes/simulation/kit/programs/trial_steps.hpp"
#include "tests/support/needs.hpp"
#include "tests/support/paths.hpp"

#include <boost/test/unit_test.hpp>

#include <algorithm>
#include <set>

namespace {

using namespace std::chrono_literals;
using namespace touchline::testing;
using namespace touchline::simulated;

const auto needs_simulator = needs("the simulator", program_cluster::is_supported);

cluster_options booking_releases() {
  const std::filesystem::path build{touchline::paths::build};
  return {.program = build / "booking_next_release",
          .earlier_program = build / "booking",
          .settings = R"(touchline { partitions = 2 }
                         effects { payments-url = "unused", payments-key = "unused" })",
          .service_timeout = 10s};
}

std::string code_of(const step_list& steps) {
  std::string out;
  for (const auto& x : steps)
    out += step_code(x);
  return out;
}

bool has_action(const step_list& steps, action what) {
  return std::ranges::count(steps, what, &step::what) > 0;
}

auto mentions(const std::string& text) {
  return [text](const std::exception& failure) {
    BOOST_TEST_INFO(failure.what());
    return std::string_view{failure.what()}.find(text) != std::string_view::npos;
  };
}

/// Piece N opens show N.
class opened_shows : public workload {
public:
  void set_up(program_cluster& cluster) override {
    token_ = cluster.run({"token", "create", "test", "--allow", "show.open,show.get"});
    token_.erase(token_.find('\n'));
  }

  outcome work(program_cluster& cluster, uint32_t node, uint64_t number) override {
    return expect(200, status(cluster, node, "PUT", number, R"({"seats": 1, "cents": 1})"));
  }

  outcome check(program_cluster& cluster, uint32_t node, uint64_t count) override {
    return expect(count == 0 ? 404 : 200, status(cluster, node, "GET", count));
  }

  int status(program_cluster& cluster, uint32_t node, const std::string& method, uint64_t number,
             const std::string& body = {}) const {
    const auto show = std::to_string(number);
    const http_request request{method,
                               "/v1/shows/" + show,
                               {{"authorization", "Bearer " + token_}, {"idempotency-key", show}},
                               body};
    const auto out = cluster.request(node, request).status;
    return out / 100 == 2 ? 200 : out;
  }

private:
  static outcome expect(int expected, int found) {
    return found == expected ? outcome{} : tl::unexpected{"HTTP " + std::to_string(found)};
  }

  std::string token_;
};

/// It wrongly expects work from after a backup to survive a restore.
class shows_without_loss : public opened_shows {
public:
  outcome check(program_cluster& cluster, uint32_t node, uint64_t count) override {
    latest_ = std::max(latest_, count);
    if (latest_ > 0 && status(cluster, node, "GET", latest_) == 404)
      throw std::runtime_error{"A show is lost."};
    return {};
  }

private:
  uint64_t latest_ = 0;
};

/// Node 4 becomes ready and has all data, but acknowledges nothing.
class shows_without_node_4 : public opened_shows {
public:
  outcome work(program_cluster& cluster, uint32_t node, uint64_t number) override {
    if (node == 4)
      return tl::unexpected<std::string>{"Not here."};
    return opened_shows::work(cluster, node, number);
  }
};

template <class Workload>
trial_options trial_of(uint32_t steps) {
  return {booking_releases(), [] { return std::make_unique<Workload>(); }, steps};
}

} // namespace

// These are the fixed seeds of the booking example, so that its test takes every kind of step.
BOOST_AUTO_TEST_CASE(seeds_choose_every_action_in_a_valid_order) {
  std::set<action> chosen;
  for (uint64_t seed = 1; seed <= 6; ++seed) {
    const auto steps = choose_steps(booking_releases(), seed, 20);
    BOOST_TEST(steps.size() == 20U);
    BOOST_TEST(code_of(valid_steps(booking_releases(), steps)) == code_of(steps));
    for (const auto& x : steps)
      chosen.insert(x.what);
  }
  BOOST_TEST(chosen.size() == static_cast<size_t>(action::restore_earlier) + 1);
}

BOOST_AUTO_TEST_CASE(steps_that_the_manual_forbids_are_left_out) {
  const step_list steps{{action::restore},        {action::stop, 1},      {action::stop, 2},
                        {action::upgrade, 2},     {action::upgrade, 1},   {action::finish_upgrade},
                        {action::upgrade, 2},     {action::upgrade, 3},   {action::remove_node, 3},
                        {action::finish_upgrade}, {action::roll_back, 1}, {action::back_up},
                        {action::restore_earlier}};
  BOOST_TEST(code_of(valid_steps(booking_releases(), steps))
             == "{action::stop, 1}{action::upgrade, 1}{action::upgrade, 2}{action::upgrade, 3}"
                "{action::finish_upgrade}{action::back_up}");
}

BOOST_AUTO_TEST_CASE(steps_are_printed_as_code) {
  BOOST_TEST(step_code({action::break_link, 1, 3}) == "{action::break_link, 1, 3}");
  BOOST_TEST(step_code({.what = action::outage, .time = 72h})
             == "{.what = action::outage, .time = 72h}");
  BOOST_TEST(step_code({.what = action::slow_link, .node = 1, .other = 2, .time = 1500us})
             == "{.what = action::slow_link, .node = 1, .other = 2, .time = 1500us}");
}

BOOST_AUTO_TEST_CASE(shrinking_keeps_what_a_step_depends_on_and_stops_at_its_limit) {
  const auto options = booking_releases();
  uint32_t runs = 0;
  const auto fail_at_removal = [&](const step_list& steps) -> std::optional<step_list> {
    ++runs;
    BOOST_TEST(code_of(valid_steps(options, steps)) == code_of(steps));
    const auto at = std::ranges::find(steps, action::remove_node, &step::what);
    return at == steps.end() ? std::nullopt : std::optional{step_list{steps.begin(), at + 1}};
  };
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const auto failing = fail_at_removal(choose_steps(options, seed, 200));
    BOOST_TEST_REQUIRE(failing.has_value());
    const auto shrunk = shrink_steps(options, failing.value_or(step_list{}), fail_at_removal, 200);
    // Removing node 5 needs two added nodes.
    BOOST_TEST(shrunk.size() == (shrunk.back().node == 5 ? 3U : 2U), code_of(shrunk));
    BOOST_TEST(has_action(shrunk, action::add_node));
  }
  runs = 0;
  const auto never_fail = [&](const step_list&) {
    ++runs;
    return std::optional<step_list>{};
  };
  BOOST_TEST(shrink_steps(options, choose_steps(options, 1, 50), never_fail, 7).size() == 50U);
  BOOST_TEST(runs == 7U);
}

BOOST_AUTO_TEST_CASE(a_seed_repeats_exactly, *needs_simulator) {
  const auto options = trial_of<opened_shows>(8);
  const auto first = run_trial(options, 1);
  BOOST_TEST_REQUIRE(first.problem.empty(), first.report);
  BOOST_TEST(first.steps.size() == 8U);
  BOOST_TEST(run_steps(options, 1, first.steps).trace_hash == first.trace_hash);
  BOOST_TEST(run_steps(options, 1, {}).trace_hash != run_steps(options, 2, {}).trace_hash);
}

BOOST_AUTO_TEST_CASE(a_failing_seed_shrinks_to_a_case_that_fails_again, *needs_simulator) {
  const auto options = trial_of<shows_without_loss>(7);
  uint64_t seed = 1;
  for (;; ++seed)
    if (const auto steps = choose_steps(options.cluster, seed, options.steps);
        steps.back().what == action::restore && std::ranges::count(steps, steps.back()) == 1
        && !has_action(steps, action::restore_earlier))
      break;
  const auto failed = run_trial(options, seed);
  BOOST_TEST(failed.problem == "A show is lost.");
  BOOST_TEST(failed.report.ends_with("  const auto result = run_steps(options, "
                                     + std::to_string(seed)
                                     + ", {\n"
                                       "    {action::back_up},\n"
                                       "    {action::restore},\n"
                                       "  });\n"),
             failed.report);
  const auto result = run_steps(options, seed,
                                {
                                  {action::back_up},
                                  {action::restore},
                                });
  BOOST_TEST(result.problem == failed.problem);
  BOOST_TEST(result.trace_hash == failed.trace_hash);
}

BOOST_AUTO_TEST_CASE(service_must_return_through_every_node, *needs_simulator) {
  const auto failed
    = run_steps(trial_of<shows_without_node_4>(0), 1, {{action::add_node}, {action::back_up}});
  BOOST_TEST(failed.problem
             == "Work through node 4 was not acknowledged within 10 seconds: Not here.");
  BOOST_TEST(failed.steps.size() == 1U);
}

BOOST_AUTO_TEST_CASE(links_and_outages_take_effect, *needs_simulator) {
  program_cluster cluster{booking_releases(), 1};
  opened_shows shows;
  shows.set_up(cluster);

  for (const uint32_t node : {1U, 2U, 3U})
    cluster.set_link(node, (node % 3) + 1, {.delay = 40ms});
  auto before_ms = cluster.now_ms();
  BOOST_TEST(shows.work(cluster, 1, 1).has_value());
  BOOST_TEST(cluster.now_ms() - before_ms >= 80);

  cluster.set_link(1, 2, {.is_broken = true});
  cluster.set_link(1, 3, {.is_broken = true});
  cluster.run_for(5s);
  BOOST_CHECK_EXCEPTION(cluster.wait_for_service(), std::runtime_error,
                        mentions("Node 1 was not ready within 10 seconds."));
  cluster.set_link(1, 2);
  cluster.set_link(1, 3);

  before_ms = cluster.now_ms();
  cluster.outage(20 * 365 * 24h);
  BOOST_TEST(cluster.request(1, {.target = "/livez"}).status == 0);
  cluster.wait_for_service();
  BOOST_TEST(cluster.now_ms() - before_ms >= std::chrono::milliseconds{20 * 365 * 24h}.count());
  BOOST_TEST(shows.status(cluster, 1, "GET", 1) == 200);
}

BOOST_AUTO_TEST_CASE(a_rollback_works_until_the_upgrade_is_finished, *needs_simulator) {
  const auto failed = run_steps(trial_of<opened_shows>(0), 1,
                                {{action::upgrade, 2},
                                 {action::roll_back, 2},
                                 {action::upgrade, 1},
                                 {action::upgrade, 2},
                                 {action::upgrade, 3},
                                 {action::finish_upgrade},
                                 {action::roll_back, 2}});
  BOOST_TEST(failed.steps.size() == 7U, failed.report);
  BOOST_TEST(failed.problem == "Node 2 exited unexpectedly, with status 2.");
  BOOST_TEST(failed.report.find("upgraded") != std::string::npos, failed.report);
}

BOOST_AUTO_TEST_CASE(removing_a_node_waits_for_the_configured_replicas, *needs_simulator) {
  auto options = booking_releases();
  options.settings += "\n# replicas = 3\ncluster { replicas = 1 }";
  program_cluster cluster{options, 1};
  BOOST_CHECK_NO_THROW(cluster.remove_node(3));
}

BOOST_AUTO_TEST_CASE(mistakes_are_explained, *needs_simulator) {
  auto options = booking_releases();
  options.nodes = 1;
  {
    program_cluster cluster{options, 1};
    BOOST_CHECK_EXCEPTION(cluster.restore(), std::runtime_error, mentions("Call back_up first"));
    BOOST_CHECK_EXCEPTION(cluster.start(2), std::runtime_error, mentions("no node 2"));
    BOOST_CHECK_EXCEPTION(cluster.run({"nodes", "drain", "9"}), std::runtime_error,
                          mentions("\"nodes drain 9\" exited with status 1"));
  }
  options.settings += "\nfront { lissen = 2 }";
  BOOST_CHECK_EXCEPTION(program_cluster(options, 1), std::runtime_error, mentions("lissen"));
}
