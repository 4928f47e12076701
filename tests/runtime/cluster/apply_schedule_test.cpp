// When replicas write the effects of their entries.
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/replicas/apply_schedule.hpp"

#include <set>
#include <vector>

using namespace touchline::cluster;

namespace {

replica_options delayed_options() {
  replica_options out;
  out.apply_delay_ms = 1'000;
  out.burst_delay_ms = 3'000;
  return out;
}

/// One of six partitions, whose entries are committed at once.
struct loaded_replica {
  uint32_t partition = 0;
  uint32_t node = 1;
  replica_options options = delayed_options();
  apply_schedule schedule{options, partition, 6, node};
  int64_t now_ms = 1'000'000;

  /// The times at which entries are applied within 12 seconds.
  std::vector<int64_t> run(int64_t interval_ms, size_t entry_bytes) {
    std::vector<int64_t> out;
    for (const auto end_ms = now_ms + 12'000; now_ms < end_ms; now_ms += interval_ms) {
      schedule.note_entry(entry_bytes, now_ms);
      if (!schedule.is_due(now_ms))
        continue;
      out.push_back(now_ms);
      schedule.note_applied();
    }
    return out;
  }
};

int64_t last_wait_ms(int64_t interval_ms, size_t entry_bytes) {
  const auto times = loaded_replica{}.run(interval_ms, entry_bytes);
  return times.at(times.size() - 1) - times.at(times.size() - 2);
}

} // namespace

BOOST_AUTO_TEST_CASE(occasional_entries_are_applied_every_second) {
  BOOST_TEST(last_wait_ms(200, 1'000) == 1'000);
}

BOOST_AUTO_TEST_CASE(a_burst_skips_turns_within_its_limits_of_time_entries_and_bytes) {
  BOOST_TEST(last_wait_ms(10, 1'000) == 3'000);
  BOOST_TEST(last_wait_ms(2, 1'000) == 2'000);
  BOOST_TEST(last_wait_ms(1, 1'000) == 1'000);
  BOOST_TEST(last_wait_ms(10, 12'000) == 2'000);
  BOOST_TEST(last_wait_ms(10, 20'000) == 1'000);
}

BOOST_AUTO_TEST_CASE(the_successor_of_a_leader_skips_no_turn) {
  loaded_replica x;
  x.schedule.set_successor(true);
  BOOST_TEST(x.run(10, 1'000).size() == 12U);
}

BOOST_AUTO_TEST_CASE(a_turn_waits_for_elections_once_however_often_a_node_is_lost) {
  loaded_replica x;
  BOOST_TEST(!x.schedule.is_due(x.now_ms));
  const auto lost_ms = x.now_ms + 1'000;
  for (const auto later_ms : {0, 100, 200, 300}) {
    x.schedule.pause_for_elections(lost_ms + later_ms);
    BOOST_TEST(x.schedule.is_due(lost_ms + later_ms) == (later_ms == 300));
  }
}

BOOST_AUTO_TEST_CASE(many_bytes_do_not_wait_for_a_turn) {
  BOOST_TEST(last_wait_ms(10, size_t{1} << 20) <= 40);
}

BOOST_AUTO_TEST_CASE(the_end_of_a_burst_is_applied_within_a_second) {
  loaded_replica x;
  x.run(10, 1'000);
  BOOST_TEST(!x.schedule.is_due(x.now_ms));
  BOOST_TEST(x.schedule.is_due(x.now_ms + 1'000));
}

BOOST_AUTO_TEST_CASE(replicas_still_take_turns_after_the_load_has_grown) {
  std::set<int64_t> times;
  for (uint32_t i = 0; i < 18; ++i) {
    loaded_replica x{i / 3, i % 3 + 1};
    x.run(10, 1'000);
    times.insert(x.run(10, 20'000).back() % 1'000 / 40);
  }
  BOOST_TEST(times.size() == 18U);
}

BOOST_AUTO_TEST_CASE(a_single_server_applies_every_entry_at_once) {
  loaded_replica x{0, 1, replica_options{}};
  BOOST_TEST(x.run(10, 100'000).size() == 1'200U);
}
