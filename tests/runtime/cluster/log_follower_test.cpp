// The log follower's cursors, gaps and resets, on the logs of a real store.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "nodes/cluster/admin/operator_questions.hpp"
#include "nodes/cluster/reads/log_follower.hpp"
#include "nodes/cluster/reads/paced_tail.hpp"
#include "nodes/cluster/replicas/log_reach.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "tests/support/storage/fixtures.hpp"
#include "tests/support/temporary_folder.hpp"

using namespace touchline;
using namespace touchline::cluster;

namespace {

/// Two partitions. The time is the follower's clock.
struct two_logs : actors::clock {
  int64_t now_ms() const override { return time_ms; }
  int64_t steady_ms() const override { return time_ms; }

  void append(uint32_t partition, const std::string& address) {
    storage::write_batch record;
    record.append(address, 1, "record");
    const auto data = std::make_shared<std::string>();
    add_frame(*data, record.encode());
    storage::write_batch batch;
    batch.put_log(group_of(partition), ++committed[partition],
                  encode_entry({1, consensus::entry_type::command, data}));
    BOOST_TEST_REQUIRE(store->commit({&batch, 1}).has_value());
  }

  void compact(uint32_t partition, uint64_t last) {
    storage::write_batch batch;
    batch.put_replica(group_of(partition), snapshot_field, encode_snapshot({last, 1, {1, {}}}));
    erase_entries(batch, group_of(partition), 1, last + 1);
    BOOST_TEST_REQUIRE(store->commit({&batch, 1}).has_value());
  }

  log_follower follow(const log_cursors& from) {
    const auto tail = [this](const TailQuery& query) {
      time_ms += query_ms;
      return merge_tails(query, {read_tail(*store, query, committed, 2)});
    };
    return {tail, {.kinds = {"team"}, .limit = 2}, from, *this};
  }

  /// Everything that the follower reports, as one line.
  static std::string catch_up(log_follower& logs) {
    std::string out;
    const auto progress = logs.catch_up({[&](const TailRecord& x) { out += x.address() + ';'; },
                                         [&] { out += "gap;"; }, [&] { out += "reset;"; }});
    BOOST_TEST(progress.value().caught_up.size() + progress->behind.size() == 2U);
    for (const auto partition : progress->behind)
      out += "behind " + std::to_string(partition) + ';';
    return out;
  }

  touchline::testing::temporary_folder folder;
  std::unique_ptr<storage::store> store = storage::test::open_store(folder.path());
  const log_cursors beginning{{0, 0}, {1, 0}};
  /// A partition that is missing here has no leader.
  log_cursors committed = beginning;
  int64_t time_ms = 0;
  int64_t query_ms = 0;
};

} // namespace

BOOST_FIXTURE_TEST_CASE(it_starts_now_or_at_saved_cursors_and_keeps_the_order, two_logs) {
  append(0, "team/old");
  auto logs = follow({});
  BOOST_TEST(catch_up(logs) == "");
  auto resumed = follow(logs.cursors());
  for (const auto* address : {"team/a", "sponsor/x", "team/b", "team/c"})
    append(0, address);
  BOOST_TEST(catch_up(logs) == "team/a;team/b;team/c;");
  BOOST_TEST((logs.cursors() == committed));
  BOOST_TEST(!logs.poll().value().has_more);
  BOOST_TEST(resumed.poll().value().has_more);
  BOOST_TEST(catch_up(resumed) == "team/b;team/c;");
}

BOOST_FIXTURE_TEST_CASE(compacted_entries_are_a_gap_even_if_the_log_is_empty, two_logs) {
  auto logs = follow(beginning);
  append(0, "team/a");
  append(0, "team/b");
  compact(0, 1);
  BOOST_TEST(catch_up(logs) == "gap;team/b;");
  append(1, "team/c");
  compact(1, 1);
  BOOST_TEST(kept_entries(*store, 1).value().last == 1U);
  BOOST_TEST(logs.poll().value().has_gap());
  BOOST_TEST(!logs.poll().value().has_gap());
}

BOOST_FIXTURE_TEST_CASE(a_partition_without_a_leader_does_not_hold_up_the_others, two_logs) {
  append(0, "team/a");
  append(1, "team/b");
  committed.erase(1);
  auto logs = follow(beginning);
  auto from_now = follow({});
  BOOST_TEST(!logs.skip_to_ends().has_value());
  BOOST_TEST(catch_up(logs) == "team/a;behind 1;");
  BOOST_TEST(catch_up(from_now) == "behind 1;");
  committed[1] = 1;
  BOOST_TEST(catch_up(logs) == "team/b;");
  BOOST_TEST(catch_up(from_now) == "gap;");
}

BOOST_FIXTURE_TEST_CASE(a_log_that_stays_shorter_is_a_reset, two_logs) {
  auto logs = follow({{0, 9}, {1, 0}});
  auto polled = logs;
  time_ms += log_end_check_ms;
  BOOST_TEST(catch_up(logs) == "behind 0;");
  BOOST_TEST(!polled.poll().value().is_reset);
  time_ms += log_reset_timeout_ms;
  BOOST_TEST(catch_up(logs) == "reset;");
  BOOST_TEST(polled.poll().value().is_reset);
  append(0, "team/a");
  BOOST_TEST(catch_up(logs) == "team/a;");
  BOOST_TEST(catch_up(polled) == "team/a;");
}

BOOST_FIXTURE_TEST_CASE(changes_of_leader_are_not_a_reset, two_logs) {
  append(0, "team/a");
  auto logs = follow(committed);
  for (int election = 0; election < 2; ++election) {
    committed[0] = 0;
    BOOST_TEST(catch_up(logs) == "behind 0;");
    committed.erase(0);
    time_ms += log_reset_timeout_ms;
    BOOST_TEST(catch_up(logs) == "behind 0;");
  }
  committed[0] = 1;
  BOOST_TEST(catch_up(logs) == "");
}

BOOST_FIXTURE_TEST_CASE(catching_up_ends_when_it_is_stopped_or_a_leader_stalls, two_logs) {
  append(0, "team/a");
  append(0, "team/b");
  auto logs = follow(beginning);
  bool is_stopped = false;
  const auto stopped = logs.catch_up({.on_record = [&](const TailRecord&) { is_stopped = true; },
                                      .is_stopped = [&] { return is_stopped; }});
  BOOST_TEST(!stopped.has_value());
  ++committed[1];
  query_ms = log_stall_timeout_ms;
  BOOST_TEST(catch_up(logs) == "team/b;behind 1;");
}

BOOST_FIXTURE_TEST_CASE(batches_grow_only_as_far_as_the_link_carries_them_in_time, two_logs) {
  int64_t record_ms = 0;
  uint32_t limit = 0;
  const auto distant_leader = [&](const TailQuery& query) {
    limit = query.limit();
    time_ms += 300 + (query.cursor().empty() ? 0 : record_ms * limit);
    TailBatch out;
    out.add_record();
    return out;
  };
  paced_tail tail{distant_leader, *this};
  const auto limit_after = [&](int rounds) {
    for (int i = 0; i < rounds; ++i) {
      TailQuery query;
      query.set_limit(max_tail);
      BOOST_TEST_REQUIRE(tail(query).has_value());
      query.add_cursor();
      BOOST_TEST_REQUIRE(tail(query).has_value());
    }
    return limit;
  };
  BOOST_TEST(limit_after(1) == 1U);
  BOOST_TEST(limit_after(10) == max_tail);
  record_ms = 50;
  BOOST_TEST(limit_after(3) * record_ms < 2'000);
  BOOST_TEST(limit_after(100) * record_ms < 2'000);
  record_ms = 0;
  BOOST_TEST(limit_after(10) == max_tail);
}
