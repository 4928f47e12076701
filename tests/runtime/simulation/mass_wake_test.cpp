// Partitions with very many timers or pending effects keep answering. All times are simulated.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/partitions/partition_scope.hpp"
#include "actors/runtime/time/deadline_table.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/simulation/kit/simulated_client.hpp"
#include "tests/support/kit/kit_application.hpp"

#include <spdlog/spdlog.h>

namespace {

using namespace touchline;
using namespace touchline::simulated;

constexpr int64_t hour_ms = 3'600'000;
constexpr int64_t alarm_count = 1'000;
constexpr uint32_t max_commands = 200;

cluster_options one_partition(uint32_t nodes) {
  spdlog::set_level(spdlog::level::off);
  BOOST_TEST_REQUIRE(nodes::install(kit::application()).value_or("") == "");
  cluster_options out;
  out.nodes = nodes;
  out.partitions = 1;
  out.balanced = false;
  out.runtime.max_in_flight_commands = max_commands;
  return out;
}

struct alarm_cluster {
  explicit alarm_cluster(const cluster_options& options) : cluster{options} {
    run_until([this] { return cluster.leader_of(0) != 0; });
  }

  const actors::runtime_metrics& metrics() {
    return cluster.node(cluster.is_up(1) ? 1 : 2).runtime().metrics();
  }
  int64_t fired() { return metrics().deadlines->value(); }

  void run_until(const std::function<bool()>& done) {
    const auto watch = [&] {
      most_commands = std::max(most_commands, metrics().commands_in_flight->value());
      return done();
    };
    BOOST_TEST_REQUIRE(cluster.run_until(watch, 60 * second));
  }

  void settle() {
    for (int tries = 0; !cluster.is_quiet(); ++tries) {
      BOOST_TEST_REQUIRE(tries < 600);
      cluster.run_for(100 * millisecond);
    }
  }

  /// The counter with this key ends at 1 only if the first timer fires once, and before the second.
  void set_alarm(const std::string& key) {
    kit::Set x;
    x.set_key(key);
    for (const auto* name : {"cancel z", "z"}) {
      auto& timer = *x.add_timer();
      timer.set_name(name);
      timer.set_after_ms(hour_ms + x.timer_size());
    }
    BOOST_TEST_REQUIRE(client.ask(x).has_value());
  }

  void set_alarms() {
    for (int64_t i = 0; i < alarm_count; ++i)
      set_alarm(std::to_string(i));
  }

  void make_alarms_due() {
    for (uint32_t node = 1; node <= cluster.nodes(); ++node)
      cluster.node(node).clock().jump(2 * hour_ms);
  }

  int64_t total(const std::string& key) {
    kit::Get get;
    get.set_key(key);
    return client.ask(get).value().total();
  }

  /// Restarts the only node with further rows in its deadlines, whose entities have no records.
  void restart_with_rows(size_t count, actors::stored_deadline row) {
    storage::write_batch batch;
    for (size_t i = 0; i < count; ++i)
      row.put("alarm/" + std::to_string(i), batch);
    settle();
    cluster.crash(1);
    BOOST_TEST_REQUIRE(!!cluster.node(1).disk().commit({&batch, 1}));
    cluster.start(1);
  }

  simulated_cluster cluster;
  simulated_client client{cluster, "client", [] { return false; }};
  int64_t most_commands = 0;
};

} // namespace

BOOST_AUTO_TEST_CASE(a_new_leader_answers_before_it_has_read_all_deadlines) {
  alarm_cluster x{one_partition(1)};
  // Its address is the last one to be read.
  x.set_alarm("last");
  const auto later_ms = x.cluster.node(1).clock().now_ms() + (10 * hour_ms);
  x.restart_with_rows(40 * actors::recovery_page_rows, {later_ms, false});
  x.make_alarms_due();
  x.run_until([&x] { return !!x.cluster.node(1).runtime().routes().here(0); });
  BOOST_TEST(x.client.ask(kit::add("other", 1)).has_value());
  BOOST_TEST(x.fired() == 0);
  x.settle();
  BOOST_TEST(x.fired() == 1);
  BOOST_TEST(x.total("last") == 1);
}

BOOST_AUTO_TEST_CASE(timers_that_are_due_together_leave_room_for_commands_and_survive_a_failover) {
  alarm_cluster x{one_partition(3)};
  x.set_alarms();
  x.make_alarms_due();
  x.run_until([&x] { return x.fired() > 0; });
  BOOST_TEST(x.client.ask(kit::add("other", 1)).has_value());
  BOOST_TEST(x.fired() < alarm_count / 2);
  x.run_until([&x] { return x.fired() >= alarm_count / 2; });
  const auto leader = x.cluster.leader_of(0);
  x.cluster.crash(leader);
  x.run_until([&x] { return x.fired() >= alarm_count; });
  x.cluster.start(leader);
  x.settle();
  BOOST_TEST(x.most_commands < max_commands / 2);
  BOOST_TEST(x.metrics().overloaded->value() == 0);
  for (int64_t i = 0; i < alarm_count; ++i)
    BOOST_TEST_REQUIRE(x.total(std::to_string(i)) == 1);
  BOOST_TEST(x.cluster.problems().empty());
}

BOOST_AUTO_TEST_CASE(a_new_leader_asks_for_pending_effects_a_few_entities_at_a_time) {
  alarm_cluster x{one_partition(1)};
  x.restart_with_rows(alarm_count, {0, true});
  const auto loaded = [&x] { return x.metrics().activations->value(); };
  const auto before = loaded();
  x.run_until([&] { return loaded() > before; });
  BOOST_TEST(loaded() < alarm_count / 2);
  x.settle();
  BOOST_TEST(loaded() == before + alarm_count);
}

BOOST_AUTO_TEST_CASE(timers_slow_down_but_go_on_while_their_messages_cannot_be_delivered) {
  auto options = one_partition(1);
  options.runtime.max_outbox_messages = 64;
  options.runtime.blocked_entities = {"counter/*"};
  alarm_cluster x{options};
  x.set_alarms();
  x.make_alarms_due();
  x.cluster.run_for(2 * second);
  BOOST_TEST(x.fired() < alarm_count / 2);
  BOOST_TEST(x.metrics().oldest_timer_wait_seconds->value() >= hour_ms / 1'000 - 60);
  x.run_until([&x] { return x.fired() == alarm_count; });
  x.cluster.run_for(second);
  BOOST_TEST(x.metrics().oldest_timer_wait_seconds->value() == 0);
}
