// Rates of effects as a user of the test kit sees them. RATE_SEEDS=FIRST-LAST runs other seeds.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/runtime/effects/rates_application.hpp"
#include "touchline/testing.hpp"

#include <cstdlib>
#include <ranges>
#include <set>
#include <sstream>

namespace {

using namespace std::chrono_literals;
using namespace rated;
using namespace touchline;
using namespace touchline::testing;

auto rate_seeds() {
  const auto* chosen = std::getenv("RATE_SEEDS");
  std::istringstream text{chosen ? chosen : "1-3"};
  uint64_t first = 0;
  uint64_t last = 0;
  char dash = 0;
  text >> first >> dash >> last;
  return std::views::iota(first, last + 1);
}

/// A cluster whose `Effect` reaches `seen`. It fails for parcels that begin with "broken".
template <class Effect>
struct rated_cluster : simulation {
  explicit rated_cluster(uint64_t seed = 1, simulation_options options = {.faults = false},
                         const fake_options& behaviour = {})
    : simulation{rates_application(), seed, options} {
    fake<Effect>(
      [this](const Effect& x, const effect_attempt& attempt) -> result_of_call<Effect> {
        seen.arrivals.push_back({now_ms(), x.parcel(), x.courier(), attempt.idempotency_key});
        if (x.parcel().starts_with("broken"))
          return try_again("The label printer is on fire.");
        return Done{};
      },
      behaviour);
  }

  void call(const std::string& depot, uint32_t count, const std::string& courier = "hare") {
    BOOST_REQUIRE(ask(dispatch<Effect>(depot, count, courier)));
  }

  /// The depots d0, d1 and so on, which are spread over all nodes.
  void call_from(uint32_t depots, uint32_t count) {
    for (uint32_t i = 0; i < depots; ++i)
      call('d' + std::to_string(i), count);
  }

  /// The share of the rate that is used in so many periods from the first arrival.
  double use_of(double attempts, std::chrono::milliseconds period, int periods) {
    run_for(period * (periods + 1));
    const auto first_ms = seen.arrivals.at(0).time_ms;
    return static_cast<double>(seen.between(first_ms, first_ms + period.count() * periods))
           / (attempts * periods);
  }

  void expect_no_problems() {
    for (const auto& problem : finish())
      BOOST_ERROR(problem);
  }

  service seen;
};

} // namespace

BOOST_AUTO_TEST_CASE(a_rate_is_used_but_not_exceeded_wherever_the_calls_are) {
  for (const uint32_t nodes : {1U, 3U, 5U})
    for (const uint32_t depots : {1U, 12U})
      BOOST_TEST_CONTEXT(nodes << " nodes, " << depots << " depots") {
        rated_cluster<Book> cluster{1, {.nodes = nodes, .faults = false}};
        cluster.call_from(depots, 120 / depots);
        const auto use = cluster.use_of(5, 1s, 20);
        BOOST_TEST(use >= 0.9);
        cluster.run_for(10s);
        BOOST_TEST(cluster.seen.arrivals.size() == 120U);
        BOOST_TEST(cluster.seen.most_within(1s) == 5U);
        cluster.expect_no_problems();
      }
}

BOOST_AUTO_TEST_CASE(a_slow_service_gets_most_of_its_rate) {
  for (const auto delay : {100ms, 300ms, 1'200ms})
    for (const uint32_t depots : {1U, 12U})
      BOOST_TEST_CONTEXT(delay.count() << " ms, " << depots << " depots") {
        rated_cluster<Book> cluster{2, {.faults = false}, {.delay = delay}};
        cluster.call_from(depots, 240 / depots);
        const auto use = cluster.use_of(5, 1s, 40);
        BOOST_TEST(use >= 0.8);
        BOOST_TEST(cluster.seen.most_within(1s) == 5U);
      }
}

BOOST_AUTO_TEST_CASE(a_high_rate_is_used) {
  for (const uint32_t depots : {2U, 12U})
    BOOST_TEST_CONTEXT(depots << " depots") {
      rated_cluster<Scan> cluster;
      cluster.call_from(depots, 6'000 / depots);
      const auto use = cluster.use_of(1'000, 1s, 5);
      BOOST_TEST(use >= 0.9);
      BOOST_TEST(cluster.seen.most_within(1s) <= 1'000U);
    }
}

BOOST_AUTO_TEST_CASE(a_slow_rate_is_used_and_its_idle_time_is_skipped) {
  rated_cluster<Claim> cluster;
  cluster.call_from(12, 21);
  const auto use = cluster.use_of(10, 1h, 24);
  BOOST_TEST(use >= 0.95);
  BOOST_TEST(cluster.seen.most_within(1h) == 10U);
  cluster.expect_no_problems();
}

BOOST_AUTO_TEST_CASE(the_oldest_calls_go_first_across_nodes_and_after_a_failover) {
  for (const uint32_t crashes : {0U, 1U}) {
    rated_cluster<Book> cluster;
    // The depots' names and ages are in opposite orders.
    for (int i = 9; i >= 0; --i) {
      cluster.call('d' + std::to_string(i), 20);
      cluster.run_for(100ms);
    }
    cluster.crash({.at = crash_point::after_effect, .times = crashes});
    cluster.run_for(60s);
    BOOST_TEST(cluster.crashes() == crashes);
    BOOST_REQUIRE(cluster.seen.arrivals.size() >= 200U);
    uint32_t misplaced = 0;
    for (const auto& [place, x] : std::views::enumerate(cluster.seen.arrivals))
      misplaced += std::abs('9' - x.parcel[1] - place / 20) > 1 ? 1U : 0U;
    // Younger calls go ahead while the oldest have no leader.
    BOOST_TEST(misplaced <= 10 * crashes);
  }
}

BOOST_AUTO_TEST_CASE(each_key_has_the_rate_to_itself) {
  rated_cluster<Track> cluster;
  cluster.call("busy", 1'000);
  for (int i = 0; i < 300; ++i)
    cluster.send(dispatch<Track>("other" + std::to_string(i), 3, "courier" + std::to_string(i)));
  cluster.run_for(5s);
  BOOST_TEST(cluster.seen.of("other").size() == 900U);
  BOOST_TEST(cluster.seen.of("busy").size() >= 8U);
  BOOST_TEST(cluster.seen.most_within(1s) == 2U);
  cluster.expect_no_problems();
}

BOOST_AUTO_TEST_CASE(retries_count_and_failing_calls_do_not_starve_later_ones) {
  rated_cluster<Book> cluster;
  cluster.call("broken", 10);
  cluster.call_from(4, 10);
  cluster.run_for(20s);
  BOOST_TEST(cluster.seen.of("d").size() == 40U);
  BOOST_TEST(cluster.seen.of("broken").size() > 30U);
  BOOST_TEST(cluster.seen.most_within(1s) == 5U);
}

BOOST_AUTO_TEST_CASE(a_first_retry_keeps_its_place) {
  rated_cluster<Book> cluster{1, {.faults = false}, {.failures_after = 1}};
  cluster.call("d", 100);
  cluster.run_for(3s);
  BOOST_TEST(cluster.seen.of("d-0").size() == 2U);
}

BOOST_AUTO_TEST_CASE(a_call_that_times_out_leaves_the_queue) {
  rated_cluster<Claim> cluster;
  auto hasty = dispatch<Claim>("hasty", 30);
  hasty.set_timeout_ms(600'000);
  BOOST_REQUIRE(cluster.ask(hasty));
  cluster.call("patient", 10);
  cluster.run_for(62min);
  BOOST_TEST(cluster.state<depot>("hasty").refused() == 20U);
  BOOST_TEST(cluster.seen.of("hasty").size() == 10U);
  BOOST_TEST(cluster.state<depot>("patient").done() == 10U);
}

BOOST_AUTO_TEST_CASE(a_paused_effect_does_not_save_up_its_rate) {
  rated_cluster<Book> cluster;
  cluster.call_from(6, 30);
  cluster.pause_effect<Book>();
  const auto before = cluster.seen.arrivals.size();
  cluster.run_for(1h);
  BOOST_TEST(before < 180U);
  BOOST_TEST(cluster.seen.arrivals.size() == before);
  cluster.resume_effect<Book>();
  cluster.run_for(1min);
  BOOST_TEST(cluster.seen.arrivals.size() == 180U);
  BOOST_TEST(cluster.seen.most_within(1s) == 5U);
}

BOOST_AUTO_TEST_CASE(standing_effects_share_the_rate_with_calls) {
  rated_cluster<Book> cluster;
  for (int i = 0; i < 6; ++i) {
    auto order = dispatch<Book>('d' + std::to_string(i), 5);
    order.set_keeps_booking(true);
    BOOST_REQUIRE(cluster.ask(order));
  }
  cluster.run_for(20s);
  BOOST_TEST(cluster.seen.of("d").size() == 30U);
  BOOST_TEST(cluster.seen.of("standing").size() >= 50U);
  BOOST_TEST(cluster.seen.most_within(1s) == 5U);
}

BOOST_AUTO_TEST_CASE(settling_waits_for_a_short_queue_and_leaves_a_long_one) {
  rated_cluster<Book> cluster;
  cluster.call("short", 20);
  BOOST_TEST(cluster.state<depot>("short").done() == 20U);
  cluster.call("long", 1'000);
  BOOST_TEST(cluster.state<depot>("long").done() < 100U);
  cluster.run_for(4min);
  BOOST_TEST(cluster.seen.of("long").size() == 1'000U);
  cluster.call("left", 1'000);
  cluster.expect_no_problems();
}

BOOST_AUTO_TEST_CASE(settling_waits_for_a_new_leaders_pause) {
  for (const auto seed : rate_seeds())
    for (const uint32_t nodes : {1U, 3U})
      BOOST_TEST_CONTEXT("seed " << seed << ", " << nodes << " nodes") {
        rated_cluster<Book> cluster{seed, {.nodes = nodes}};
        cluster.crash({.times = always});
        for (const auto* name : {"a", "b", "c"}) {
          cluster.call(name, 2);
          BOOST_TEST(cluster.state<depot>(name).done() == 2U);
        }
        BOOST_TEST(cluster.seen.most_within(1s) <= 5U);
        cluster.expect_no_problems();
      }
}

namespace {

/// Each round adds the calls of two periods, amid random faults and planned crashes.
template <class Effect>
void keeps_rate_with_faults(uint32_t attempts, std::chrono::milliseconds period) {
  for (const auto seed : rate_seeds())
    for (const uint32_t nodes : {1U, 3U, 5U})
      BOOST_TEST_CONTEXT("seed " << seed << ", " << nodes << " nodes") {
        rated_cluster<Effect> cluster{seed, {.nodes = nodes}};
        constexpr uint32_t rounds = 6;
        for (uint32_t round = 0; round < rounds; ++round) {
          cluster.crash({.entity = round % 2 == 0 ? "effect-rate" : "depot", .skip = round});
          cluster.call('d' + std::to_string(round), 2 * attempts);
          cluster.run_for(period * 3 / 2);
        }
        cluster.crash({.times = 0});
        const auto is_done = [&] {
          return std::ranges::all_of(std::views::iota(0U, rounds), [&](uint32_t round) {
            return cluster.template state<depot>('d' + std::to_string(round)).done()
                   == 2 * attempts;
          });
        };
        for (int i = 0; i < 10 && !is_done(); ++i)
          cluster.run_for(5 * period);
        BOOST_TEST(is_done());
        BOOST_TEST(cluster.seen.most_within(period) == attempts);
        cluster.expect_no_problems();
      }
}

} // namespace

BOOST_AUTO_TEST_CASE(a_short_period_survives_faults) {
  keeps_rate_with_faults<Book>(5, 1s);
}

BOOST_AUTO_TEST_CASE(a_long_period_survives_faults) {
  keeps_rate_with_faults<Claim>(10, 1h);
}

BOOST_AUTO_TEST_CASE(a_restart_does_not_hold_up_keys_with_unused_rate) {
  rated_cluster<Claim> cluster{1, {.nodes = 1, .faults = false}};
  cluster.call("first", 11);
  cluster.run_for(50min);
  cluster.crash({.at = crash_point::after_commit, .entity = "depot"});
  cluster.call("second", 10, "tortoise");
  BOOST_TEST(cluster.state<depot>("second").done() == 10U);
  BOOST_TEST(cluster.crashes() == 1U);
  BOOST_TEST(cluster.seen.of("first").size() == 10U);
  cluster.run_for(16min);
  BOOST_TEST(cluster.seen.of("first").size() == 11U);
}

BOOST_AUTO_TEST_CASE(calls_with_the_same_values_get_the_chosen_key) {
  rated_cluster<Book> cluster;
  cluster.call("d", 2);
  cluster.call("d", 2);
  cluster.call("d", 1, "tortoise");
  cluster.settle();
  std::set<std::string> keys;
  for (const auto& x : cluster.seen.arrivals)
    keys.insert(x.idempotency_key);
  BOOST_TEST(cluster.seen.arrivals.size() == 5U);
  BOOST_TEST(keys.size() == 3U);
}
