// Rates in situations that the test kit cannot set up: nodes with different clocks, an isolated
// leader, an unfinished upgrade, and attempts that are slow to arrive.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/effects/effect_executor.hpp"
#include "actors/runtime/effects/rate_entity.hpp"
#include "messages/runtime/revision.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/simulation/simulated_cluster.hpp"
#include "tests/runtime/effects/rates_application.hpp"

#include <spdlog/spdlog.h>

namespace {

using namespace std::chrono_literals;
using namespace rated;
using namespace touchline;
using simulated::millisecond;
using simulated::second;

simulated::cluster_options options_with(uint64_t seed, uint32_t nodes) {
  spdlog::set_level(spdlog::level::off);
  BOOST_REQUIRE(!nodes::install(rates_application()));
  simulated::cluster_options out;
  out.seed = seed;
  out.nodes = nodes;
  return out;
}

struct leaders_cluster {
  /// Each node's clock has its own origin and speed.
  struct executor final : actors::effect_executor {
    executor(leaders_cluster& all, uint32_t id) : owner{all}, node{id} {}

    int64_t now_ms() const override {
      const auto us = owner.cluster.now_us();
      return origin_ms + (us + us * (int64_t{node} - 2) / 4'000) / millisecond;
    }

    void start(actors::effect_job job) override {
      owner.cluster.after(owner.next_jitter_us(), [&all = owner, job = std::move(job)] {
        all.seen.arrivals.push_back({all.now_ms(), job.attempt.caller, {}});
        job.done(std::string{});
      });
    }

    leaders_cluster& owner;
    uint32_t node;
    int64_t origin_ms = owner.cluster.chance().between(0, 1'000'000'000);
  };

  explicit leaders_cluster(uint64_t seed, uint32_t nodes = 3,
                           uint32_t revision = current_runtime_revision)
    : cluster{options_with(seed, nodes)},
      runtime_revision{revision} {
    cluster.run_for(10 * second);
    for (uint32_t node = 1; node <= nodes; ++node)
      run_effects(node);
  }

  void run_effects(uint32_t node) {
    set_revisions();
    cluster.node(node).runtime().run_effects(std::make_shared<executor>(*this, node));
  }

  void set_revisions() {
    for (uint32_t node = 1; node <= cluster.nodes(); ++node)
      if (cluster.is_up(node))
        cluster.node(node).runtime().routes().set_revisions({current_revision(), runtime_revision});
  }

  void run_for(std::chrono::milliseconds time) {
    cluster.run_until(
      [this] {
        set_revisions();
        return false;
      },
      time.count() * millisecond);
  }

  /// Most attempts arrive at once, and some are held up.
  int64_t next_jitter_us() {
    auto& chance = cluster.chance();
    return chance.between(0, chance.chance(100) ? 400 * millisecond : 5 * millisecond);
  }

  template <class Effect>
  void call_everywhere(uint32_t count) {
    for (int i = 0; i < 12; ++i) {
      const auto order
        = std::make_shared<const Dispatch>(dispatch<Effect>('d' + std::to_string(i), count));
      header head;
      head.to = "depot/" + order->depot();
      head.id = head.correlation = order->depot();
      head.time_ms = cluster.node(1).clock().now_ms();
      cluster.send(1, head, number_of<Dispatch>, order, [](const answer&) {});
    }
  }

  template <class Effect>
  uint32_t rate_leader() const {
    return cluster.leader_of(
      actors::partition_of(actors::rate_address(number_of<Effect>), cluster.partitions()));
  }

  /// The arrivals in the next stretch of time.
  size_t arrivals_in(std::chrono::milliseconds time) {
    const auto before = seen.arrivals.size();
    run_for(time);
    return seen.arrivals.size() - before;
  }

  uint64_t stored_records(uint32_t effect) {
    return cluster.node(1).disk().last_position(actors::rate_address(effect)).value();
  }

  int64_t now_ms() const { return cluster.now_us() / millisecond; }

  simulated::simulated_cluster cluster;
  uint32_t runtime_revision;
  service seen;
};

} // namespace

BOOST_AUTO_TEST_CASE(an_isolated_leader_and_its_successor_do_not_both_grant) {
  for (const auto revision : {touchline_0_4, current_runtime_revision})
    for (uint64_t seed = 1; seed <= 3; ++seed)
      BOOST_TEST_CONTEXT("runtime revision " << revision << ", seed " << seed) {
        leaders_cluster all{seed, 3, revision};
        all.call_everywhere<Book>(100);
        all.run_for(10s);
        const auto old_leader = all.rate_leader<Book>();
        all.cluster.isolate({old_leader});
        all.run_for(12s);
        BOOST_TEST(all.rate_leader<Book>() != old_leader);
        BOOST_TEST(all.arrivals_in(10s) >= 40U);
        BOOST_TEST(all.seen.most_within(1s) == 5U);
      }
}

BOOST_AUTO_TEST_CASE(a_jump_of_the_date_does_not_free_a_rate) {
  leaders_cluster all{1};
  all.call_everywhere<Claim>(10);
  BOOST_TEST(all.arrivals_in(5s) == 10U);
  for (uint32_t node = 1; node <= 3; ++node)
    all.cluster.node(node).clock().jump(86'400'000);
  const auto leader = all.rate_leader<Claim>();
  all.cluster.crash(leader);
  all.run_for(10s);
  BOOST_TEST(all.rate_leader<Claim>() != leader);
  BOOST_TEST(all.seen.arrivals.size() == 10U);
}

BOOST_AUTO_TEST_CASE(a_rate_holds_across_a_restart_of_all_nodes) {
  leaders_cluster all{1};
  all.call_everywhere<Claim>(10);
  BOOST_TEST(all.arrivals_in(5s) == 10U);
  const auto records = all.stored_records(number_of<Claim>);
  for (uint32_t node = 1; node <= 3; ++node)
    all.cluster.crash(node);
  for (uint32_t node = 1; node <= 3; ++node)
    all.cluster.start(node);
  for (uint32_t node = 1; node <= 3; ++node)
    all.run_effects(node);
  BOOST_TEST(all.arrivals_in(20s) == 0U);
  BOOST_TEST(all.stored_records(number_of<Claim>) > records);
}

BOOST_AUTO_TEST_CASE(nothing_is_stored_until_the_upgrade_is_finished) {
  for (const uint32_t nodes : {1U, 3U})
    BOOST_TEST_CONTEXT(nodes << " nodes") {
      leaders_cluster all{1, nodes, touchline_0_4};
      all.call_everywhere<Book>(100);
      all.run_for(8s);
      BOOST_TEST(all.arrivals_in(20s) >= 80U);
      BOOST_TEST(all.stored_records(number_of<Book>) == 0U);
      all.runtime_revision = current_runtime_revision;
      all.run_for(4s);
      BOOST_TEST(all.arrivals_in(20s) >= 80U);
      BOOST_TEST(all.stored_records(number_of<Book>) > 0U);
      BOOST_TEST(all.seen.most_within(1s) == 5U);
    }
}

BOOST_AUTO_TEST_CASE(an_idle_rate_writes_nothing) {
  leaders_cluster all{1};
  all.call_everywhere<Book>(1);
  BOOST_TEST(all.arrivals_in(15s) == 12U);
  const auto records = all.stored_records(number_of<Book>);
  all.run_for(20s);
  BOOST_TEST(all.stored_records(number_of<Book>) == records);
}
