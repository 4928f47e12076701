// A follower that has fallen behind catches up while commands keep arriving, without waiting for a
// timeout and without copying more than it has to. All times are simulated.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/runtime/catalogue.hpp"
#include "nodes/simulation/bandwidth_trial.hpp"
#include "nodes/simulation/simulation_run.hpp"
#include "server/simulation/league_workload.hpp"

#include <spdlog/spdlog.h>

namespace {

using namespace touchline;
using namespace touchline::simulated;
using namespace touchline::server;

constexpr int64_t command_interval = 50 * millisecond;
constexpr uint64_t seeds = 5;

/// One partition whose log is cut at every opportunity, and whose snapshot takes seconds to copy.
cluster_options short_log(uint64_t seed) {
  spdlog::set_level(spdlog::level::off);
  cluster_options out;
  out.seed = seed;
  out.partitions = 1;
  out.balanced = false;
  out.replica.max_log_entries = 8;
  out.replica.trailing_entries = 4;
  out.replica.piece_bytes = 1'000;
  out.replica.core.max_inflight_entries = 4;
  // Entities write a snapshot when they become idle, which the final comparison waits for.
  out.runtime.idle_ms = 1'000;
  return out;
}

/// Three nodes, whose leader receives a command at regular intervals.
class busy_cluster {
public:
  explicit busy_cluster(const cluster_options& options)
    : cluster_{options},
      commands_{cluster_, {}} {
    link_quality link;
    link.min_delay_us = link.max_delay_us = 10 * millisecond;
    cluster_.network().set_quality(link);
    BOOST_TEST_REQUIRE(
      cluster_.run_until([this] { return cluster_.leader_of(0) != 0; }, 10 * second));
    leader_ = cluster_.leader_of(0);
    send_command();
    cluster_.run_for(second);
  }

  simulated_cluster* operator->() { return &cluster_; }
  uint32_t leader() const { return leader_; }
  uint32_t follower() const { return leader_ % 3 + 1; }
  uint32_t copies() { return cluster_.node(follower()).copies(0); }

  /// Stops the follower until the log has left it behind, and returns once it copies a snapshot.
  void make_follower_copy() {
    // Commands pause so that the first offer is made only when the follower is back.
    is_sending_ = false;
    cluster_.run_for(second);
    cluster_.crash(follower());
    cluster_.run_for(2 * second);
    is_sending_ = true;
    cluster_.run_for(5 * second);
    cluster_.start(follower());
    BOOST_TEST_REQUIRE(cluster_.run_until([this] { return copies() > 0; }, 2 * second));
  }

  bool finishes_copying() {
    return cluster_.run_until([this] { return !status_of(follower()).installing(); }, 60 * second);
  }

  bool catches_up_within(int64_t limit_us) {
    return cluster_.run_until(
      [this] {
        const auto status = status_of(follower());
        return !status.installing() && status.last_index() >= status_of(leader_).commit_index();
      },
      limit_us);
  }

  /// The cluster has not changed its leader, has released the log and has the same state on every
  /// node.
  void check_recovered() {
    cluster_.run_for(2 * second);
    BOOST_TEST(cluster_.leader_of(0) == leader_);
    const auto status = status_of(leader_);
    BOOST_TEST(status.last_index() - status.first_index() < 32U);
    is_sending_ = false;
    cluster_.run_for(5 * second);
    check_content(cluster_);
    for (const auto& problem : cluster_.problems())
      BOOST_ERROR(problem);
  }

  cluster::ReplicaStatus status_of(uint32_t node) {
    auto out = std::make_shared<std::optional<cluster::ReplicaStatus>>();
    cluster_.node(node).ask_status(0, [out](const cluster::ReplicaStatus& x) { *out = x; });
    BOOST_TEST_REQUIRE(cluster_.run_until([&] { return out->has_value(); }, second));
    return out->value_or(cluster::ReplicaStatus{});
  }

private:
  void send_command() {
    cluster_.after(command_interval, [this] { send_command(); });
    if (!is_sending_)
      return;
    header head;
    head.id = head.correlation = "league-" + std::to_string(++sent_);
    const auto command = commands_.independent_command(head.id);
    head.to
      = catalogue_data::addresses_of(*catalogue_data::find(command.number), *command.body).front();
    head.time_ms = cluster_.calendar().now_ms();
    cluster_.send(leader_, head, command.number, command.body, [](const answer&) {});
  }

  simulated_cluster cluster_;
  league_workload commands_;
  uint32_t leader_ = 0;
  uint64_t sent_ = 0;
  bool is_sending_ = true;
};

template <class Scenario>
void for_each_seed(Scenario scenario) {
  for (uint64_t seed = 1; seed <= seeds; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      scenario(short_log(seed));
    }
}

/// With as many partitions as a real cluster has.
void check_slow_link(const bandwidth_plan& plan, uint64_t seed = 1) {
  spdlog::set_level(spdlog::level::off);
  auto options = bandwidth_trial_options(seed, 3);
  options.partitions = 12;
  simulated_cluster cluster{options};
  const auto x = try_slow_link(cluster, league_workload{cluster, {}}, plan);
  BOOST_TEST_MESSAGE(plan.bits_per_second / 1'000
                     << " kbit/s, entries up to " << plan.max_entry_bytes << " bytes: sent "
                     << x.sent_bytes << " of " << x.missing_bytes << " missing bytes in "
                     << x.took_us / millisecond << " ms; slowest command "
                     << x.slowest_command_us / millisecond << " ms");
  BOOST_TEST(x.missing_bytes >= plan.missed_bytes);
  for (const auto& problem : cluster.problems())
    BOOST_ERROR(problem);
}

} // namespace

BOOST_AUTO_TEST_CASE(a_copy_that_outlasts_the_install_timeout_is_followed_by_the_log_at_once) {
  for_each_seed([](cluster_options options) {
    // The offer is repeated at other moments of the copy in each run.
    options.replica.core.install_timeout_ms = static_cast<uint32_t>(options.seed) * 500;
    busy_cluster x{options};
    x.make_follower_copy();
    const auto began_us = x->now_us();
    BOOST_TEST_REQUIRE(x.finishes_copying());
    BOOST_TEST_REQUIRE(x->now_us() - began_us
                       > options.replica.core.install_timeout_ms * millisecond);
    const auto installed = x.status_of(x.follower()).last_index();
    x->run_for(400 * millisecond);
    BOOST_TEST(x.status_of(x.follower()).last_index() > installed);
    BOOST_TEST(x.catches_up_within(10 * second));
    BOOST_TEST(x.copies() == 1U);
    x.check_recovered();
  });
}

BOOST_AUTO_TEST_CASE(a_follower_that_restarts_during_a_copy_gets_a_new_offer_at_once) {
  for_each_seed([](const cluster_options& options) {
    busy_cluster x{options};
    x.make_follower_copy();
    x->run_for(500 * millisecond);
    // Too briefly for the leader to consider it offline.
    x->crash(x.follower());
    x->run_for(100 * millisecond);
    x->start(x.follower());
    BOOST_TEST(x->run_until([&] { return x.copies() == 2; }, second));
    BOOST_TEST(x.catches_up_within(60 * second));
    BOOST_TEST(x.copies() == 2U);
    x.check_recovered();
  });
}

BOOST_AUTO_TEST_CASE(the_log_is_kept_after_a_copy_until_the_follower_has_caught_up) {
  for_each_seed([](cluster_options options) {
    // Fewer entries than are written during the copy.
    options.replica.max_kept_entries = 8;
    busy_cluster x{options};
    x.make_follower_copy();
    BOOST_TEST(x.catches_up_within(60 * second));
    BOOST_TEST(x.copies() == 1U);
    x.check_recovered();
  });
}

BOOST_AUTO_TEST_CASE(a_copy_that_exceeds_the_limit_of_the_log_does_not_make_it_grow_further) {
  for_each_seed([](cluster_options options) {
    constexpr uint64_t limit = 100;
    options.replica.max_kept_entries = 8;
    options.replica.max_offered_entries = limit;
    busy_cluster x{options};
    x.make_follower_copy();
    uint64_t longest = 0;
    for (int i = 0; i < 50; ++i) {
      x->run_for(100 * millisecond);
      const auto status = x.status_of(x.leader());
      longest = std::max(longest, status.last_index() - status.first_index());
    }
    BOOST_TEST(longest >= limit);
    BOOST_TEST(longest < 2 * limit);
  });
}

BOOST_AUTO_TEST_CASE(a_follower_that_missed_a_few_messages_needs_no_snapshot) {
  for_each_seed([](const cluster_options& options) {
    busy_cluster x{options};
    x->network().cut(x.leader(), x.follower());
    x->run_for(800 * millisecond);
    x->network().mend_all();
    BOOST_TEST(x.catches_up_within(second));
    BOOST_TEST(x.copies() == 0U);
    x.check_recovered();
  });
}

BOOST_AUTO_TEST_CASE(a_returning_node_is_sent_what_it_missed_at_any_speed) {
  for (const int64_t megabits : {100, 20, 5, 1})
    check_slow_link({.bits_per_second = megabits * 1'000'000,
                     .missed_bytes = megabits > 5 ? size_t{13'000'000} : size_t{3'000'000},
                     .max_entry_bytes = 100'000});
}

BOOST_AUTO_TEST_CASE(entries_may_be_tiny_or_take_longer_than_every_timeout) {
  check_slow_link({.missed_bytes = 500'000, .max_entry_bytes = 600});
  check_slow_link({.missed_bytes = 3'000'000, .max_entry_bytes = 1'000'000});
}

BOOST_AUTO_TEST_CASE(a_slow_link_also_carries_many_commands) {
  check_slow_link({.missed_bytes = 500'000, .command_interval_us = 40 * millisecond});
}

BOOST_AUTO_TEST_CASE(a_node_catches_up_although_messages_and_connections_are_lost) {
  for (uint64_t seed = 1; seed <= seeds; ++seed) {
    check_slow_link({.bits_per_second = 5'000'000, .missed_bytes = 2'000'000, .loss_permille = 20},
                    seed);
    check_slow_link({.missed_bytes = 1'000'000, .crashes_again = true}, seed);
  }
}
