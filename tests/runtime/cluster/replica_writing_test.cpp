// The parts of a replica through which a command passes, each on its own.
#include "nodes/cluster/replicas/content_marks.hpp"
#include "nodes/cluster/replicas/parts/entry_applier.hpp"
#include "nodes/cluster/replicas/parts/proposal_pipeline.hpp"
#include "nodes/cluster/replicas/parts/replica_reports.hpp"
#include "nodes/cluster/replicas/parts/stop_reason.hpp"
#include "nodes/cluster/replicas/parts/tick_timer.hpp"
#include "nodes/cluster/replicas/parts/waiting_readers.hpp"
#include "nodes/cluster/replicas/parts/write_queue.hpp"
#include "tests/runtime/cluster/replica_surroundings.hpp"

#include <boost/test/unit_test.hpp>

#include <string>
#include <utility>
#include <vector>

using namespace touchline;
using namespace touchline::cluster;
using storage::urgency;

namespace {

/// A queue in front of a writer that has room for two batches, and writes only when told to.
struct queued_writes {
  static constexpr uint8_t generation = 7;

  static storage::writer_options two_batches() {
    storage::writer_options out;
    out.max_queued_batches = 2;
    out.own_thread = false;
    return out;
  }

  static written_notice journaled(uint64_t number) { return {generation, number, {}, true}; }
  static written_notice committed(uint64_t number) { return {generation, number, {}, false}; }

  storage::result<void> submit(const pending_write& what) {
    storage::write_batch batch;
    batch.put_replica("0", probe_field, {});
    return queue.submit(std::move(batch), urgency::now, what);
  }

  storage::memory_store store;
  std::vector<uint64_t> written;
  storage::writer writer{store,
                         [this](auto tokens, const storage::storage_error*) {
                           for (const auto token : tokens)
                             written.push_back(write_token::number(token));
                         },
                         two_batches()};
  write_queue queue{writer, 0, generation};
};

struct pipeline_of_leader : replica_surroundings {
  void add(uint64_t token, const std::string& batch = "batch") {
    ++load.batches;
    load.bytes += batch.size();
    pipeline.add({leader().term(), token, batch});
  }

  proposal_queues::queue load;
  proposal_rounds rounds;
  proposal_pipeline pipeline{options, 0, load, rounds, time};
};

struct noted_answer {
  void deliver(const refusal& x) const { codes->push_back(x.code); }
  std::vector<int>* codes = nullptr;
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(write_queue_, queued_writes)

BOOST_AUTO_TEST_CASE(the_journal_makes_only_writes_of_the_log_durable) {
  BOOST_TEST(submit({.applied = 4}).has_value());
  BOOST_TEST(submit({.of_log = true, .entries = {2, 9}, .reach = {2, 2, 9}}).has_value());
  BOOST_TEST(queue.reach().term == 0U);
  BOOST_TEST(queue.note_written(journaled(2)).index == 9U);
  BOOST_TEST(queue.reach().last_index == 9U);
  BOOST_TEST(!queue.take_durable());
  // The entries are reported only once.
  BOOST_TEST(queue.note_written(committed(2)).index == 0U);
  BOOST_TEST(queue.take_durable().value().applied == 4U);
  BOOST_TEST(queue.take_durable().value().of_log);
  BOOST_TEST(queue.empty());
}

BOOST_AUTO_TEST_CASE(messages_wait_until_the_vote_before_them_is_durable) {
  std::vector<consensus::outgoing> messages{{2, "granted"}};
  BOOST_TEST(submit({.of_log = true}).has_value());
  BOOST_TEST(!queue.try_hold(messages));
  BOOST_TEST(submit({.of_log = true}).has_value());
  queue.hold_messages_for_last_write();
  BOOST_TEST(queue.try_hold(messages));
  queue.note_written(journaled(1));
  BOOST_TEST(!queue.take_released());
  queue.note_written(journaled(2));
  BOOST_TEST(queue.take_released().value().at(0).bytes == "granted");
  BOOST_TEST(!queue.take_released());
}

BOOST_AUTO_TEST_CASE(no_write_overtakes_the_backlog) {
  for (int i = 0; i < 3; ++i)
    BOOST_TEST(submit({}).has_value());
  writer.commit_next();
  BOOST_TEST(submit({}).has_value());
  BOOST_TEST(queue.flush_backlog().has_value());
  writer.commit_next();
  BOOST_TEST(written == (std::vector<uint64_t>{1, 2, 3, 4}));
}

BOOST_AUTO_TEST_CASE(abandoned_writes_release_nothing) {
  std::vector<consensus::outgoing> messages{{2, "granted"}};
  BOOST_TEST(submit({.of_log = true, .since_ms = 10}).has_value());
  queue.hold_messages_for_last_write();
  BOOST_TEST(queue.try_hold(messages));
  BOOST_TEST(!queue.is_stuck(110, 100));
  BOOST_TEST(queue.is_stuck(111, 100));
  BOOST_TEST(queue.is_current(committed(1)));
  queue.abandon();
  BOOST_TEST(!queue.is_current(committed(1)));
  BOOST_TEST(!queue.take_released());
  BOOST_TEST(submit({}).has_value());
  BOOST_TEST(queue.is_current(committed(2)));
  BOOST_TEST(!queue.is_current({generation - 1, 2, {}, false}));
}

BOOST_AUTO_TEST_CASE(a_stopped_writer_is_an_error) {
  writer.discard();
  const auto result = submit({});
  BOOST_TEST((!result && result.error().code == storage::error_code::io_error));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(proposal_pipeline_, pipeline_of_leader)

BOOST_AUTO_TEST_CASE(batches_share_an_entry_and_are_reported_when_committed_and_applied) {
  add(11);
  add(12);
  BOOST_TEST(!pipeline.propose_next(leader()));
  BOOST_TEST(pipeline.ask_for_round().called == proposal_rounds::partitions{0});
  pipeline.note_round_granted();
  const auto entry = pipeline.propose_next(leader()).value();
  BOOST_TEST(entry.effects.append.size() == 1U);
  BOOST_TEST(entry.index == leader().last_index());
  BOOST_TEST(!entry.has_barrier);
  BOOST_TEST((load.batches == 0 && load.bytes == 0));
  BOOST_TEST(pipeline.take_committed(entry.index - 1) == 0U);
  BOOST_TEST(pipeline.take_applied(entry.index) == 0U);
  BOOST_TEST(pipeline.take_committed(entry.index) == 12U);
  BOOST_TEST(pipeline.take_applied(entry.index - 1) == 0U);
  BOOST_TEST(pipeline.take_applied(entry.index) == 12U);
}

BOOST_AUTO_TEST_CASE(a_full_pipeline_waits_for_a_commit) {
  options.max_entry_bytes = 1;
  for (uint64_t token = 1; token <= 3; ++token)
    add(token);
  pipeline.note_round_granted();
  const auto first = pipeline.propose_next(leader()).value().index;
  BOOST_TEST(pipeline.propose_next(leader()).has_value());
  BOOST_TEST(!pipeline.propose_next(leader()));
  BOOST_TEST(pipeline.take_committed(first) == 1U);
  BOOST_TEST(pipeline.propose_next(leader()).has_value());
}

BOOST_AUTO_TEST_CASE(a_barrier_keeps_the_token_of_the_batch_before_it) {
  add(5);
  pipeline.add_with_barrier(leader().term(), "map");
  pipeline.note_round_granted();
  const auto entry = pipeline.propose_next(leader()).value();
  BOOST_TEST(entry.has_barrier);
  BOOST_TEST(pipeline.take_committed(entry.index) == 5U);
}

BOOST_AUTO_TEST_CASE(a_refused_batch_stays_and_a_lost_leadership_reports_nothing) {
  add(1);
  pipeline.note_round_granted();
  BOOST_TEST(!pipeline.propose_next(follower()));
  const auto index = pipeline.propose_next(leader()).value().index;
  add(2);
  pipeline.clear();
  BOOST_TEST((load.batches == 0 && load.bytes == 0));
  BOOST_TEST(pipeline.take_committed(index) == 0U);
}

BOOST_AUTO_TEST_CASE(another_partition_waits_until_the_round_is_committed) {
  add(1);
  pipeline.note_round_granted();
  const auto index = pipeline.propose_next(leader()).value().index;
  proposal_queues::queue other_load;
  proposal_pipeline other{options, 1, other_load, rounds, time};
  other.add_with_barrier(1, "map");
  BOOST_TEST(other.ask_for_round().wait_ms.value() == proposal_rounds::max_wait_ms);
  BOOST_TEST(!other.ask_for_round().wait_ms);
  other.note_round_overdue();
  BOOST_TEST(other.ask_for_round().wait_ms.has_value());
  BOOST_TEST(pipeline.leave_round_if_done().empty());
  pipeline.take_committed(index);
  BOOST_TEST(pipeline.leave_round_if_done() == proposal_rounds::partitions{1});
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(entry_applier_, replica_surroundings)

BOOST_AUTO_TEST_CASE(an_entry_counts_as_applied_only_when_its_write_is_durable) {
  entry_applier applier{options, "0", true};
  const auto committed = leader().commit_index();
  group.silent = {id(2), id(3)};
  commit("uncommitted");
  const auto step = applier.next_step(leader()).value();
  BOOST_TEST((step.when == urgency::later));
  BOOST_TEST((applier.applied() == 0 && applier.applying() == committed));
  BOOST_TEST(!applier.has_step(committed));
  BOOST_TEST(!applier.is_settled());
  store_now(step.batch);
  applier.note_durable(step.what);
  BOOST_TEST(applier.applied() == committed);
  BOOST_TEST(applier.is_settled());
  BOOST_TEST(store.read_snapshot("first").value().has_value());
  BOOST_TEST(!store.read_snapshot("uncommitted").value().has_value());
  BOOST_TEST(field(applied_field) == encode_applied(committed));
  BOOST_TEST(decode_snapshot(field(applied_point_field)).value().index == committed);
}

BOOST_AUTO_TEST_CASE(an_awaited_entry_is_urgent_and_unwritten_bytes_are_limited) {
  options.max_applying_bytes = 1;
  entry_applier applier{options, "0", false};
  applier.await(leader().commit_index());
  BOOST_TEST(!applier.is_awaited(leader().commit_index() - 1));
  BOOST_TEST(applier.is_awaited(leader().commit_index()));
  const auto step = applier.next_step(leader()).value();
  BOOST_TEST((step.when == urgency::now));
  commit("second");
  BOOST_TEST(!applier.has_step(leader().commit_index()));
  applier.note_durable(step.what);
  BOOST_TEST(applier.has_step(leader().commit_index()));
}

BOOST_AUTO_TEST_CASE(it_pauses_where_replicas_compare_their_state) {
  constexpr auto distance = content_marks::distance;
  while (leader().last_index() <= distance)
    BOOST_TEST_REQUIRE(group.propose(id(1), std::string(frame_length_bytes, '\0')));
  entry_applier applier{options, "0", false};
  applier.reset(distance - 1);
  const auto step = applier.next_step(leader()).value();
  BOOST_TEST((step.what.applied == distance && step.when == urgency::now));
  BOOST_TEST(!applier.has_step(leader().commit_index()));
  applier.note_durable(step.what);
  BOOST_TEST(applier.has_step(leader().commit_index()));
}

BOOST_AUTO_TEST_CASE(a_damaged_entry_is_an_error) {
  BOOST_TEST(group.propose(id(1), "not a frame"));
  const auto step = entry_applier{options, "0", false}.next_step(leader());
  BOOST_TEST((!step && step.error().code == storage::error_code::damaged));
}

BOOST_AUTO_TEST_CASE(a_snapshot_may_be_ahead_of_the_log) {
  entry_applier applier{options, "0", false};
  applier.note_snapshot(10, 12);
  BOOST_TEST((applier.is_ahead_of_log() && !applier.is_settled()));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(waiting_readers_)

BOOST_AUTO_TEST_CASE(each_reader_is_answered_once_when_its_entry_is_applied) {
  std::vector<int> codes;
  waiting_readers<noted_answer> readers{0};
  BOOST_TEST(!readers.add(4, 4, {&codes}));
  BOOST_TEST(readers.add(5, 4, {&codes}));
  BOOST_TEST(readers.add(6, 4, {&codes}));
  BOOST_TEST(codes.size() == 1U);
  readers.release(5);
  readers.refuse_all({UNAVAILABLE, "stopped"});
  readers.release(6);
  BOOST_TEST(codes == (std::vector<int>{OK, OK, UNAVAILABLE}));
}

BOOST_AUTO_TEST_CASE(their_number_is_limited) {
  std::vector<int> codes;
  waiting_readers<noted_answer> readers{0};
  for (size_t i = 0; i <= waiting_readers<noted_answer>::max_readers; ++i)
    readers.add(5, 4, {&codes});
  BOOST_TEST(codes == std::vector<int>{OVERLOADED});
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(stop_reason_, replica_surroundings)

BOOST_AUTO_TEST_CASE(callers_hear_of_a_full_disk_only_if_nobody_takes_over) {
  const storage::storage_error full{storage::error_code::disk_full, "the disk is full"};
  stop_reason reason;
  BOOST_TEST(reason.note_error(full, nullptr).code != UNAVAILABLE);
  BOOST_TEST(reason.note_error(full, &leader()).code == UNAVAILABLE);
  replica_news paused;
  reason.put_into(paused);
  BOOST_TEST((paused.disk_full && paused.failure == full.text));
  BOOST_TEST(paused.paused_voters == (std::vector<uint32_t>{1, 2, 3}));
  reason.clear();
  replica_news resumed;
  reason.put_into(resumed);
  BOOST_TEST((!resumed.disk_full && resumed.failure.empty() && resumed.paused_voters.empty()));
}

BOOST_AUTO_TEST_CASE(only_a_failed_disk_stops_a_paused_replica_again) {
  using storage::error_code;
  stop_reason reason;
  BOOST_TEST(reason.must_stop_for({"", error_code::files_lost}));
  reason.note_error({error_code::disk_full, "full"}, nullptr);
  BOOST_TEST(!reason.must_stop_for({"", error_code::files_lost}));
  BOOST_TEST(reason.must_stop_for({"", error_code::io_error}));
  reason.note_error({error_code::io_error, "failed"}, nullptr);
  BOOST_TEST(!reason.must_stop_for({"", error_code::io_error}));
}

BOOST_AUTO_TEST_CASE(a_conflict_ends_once) {
  stop_reason reason;
  BOOST_TEST(!reason.end_conflict());
  BOOST_TEST(reason.note_conflict().code == UNAVAILABLE);
  BOOST_TEST(reason.end_conflict());
  BOOST_TEST(!reason.end_conflict());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_AUTO_TEST_SUITE(tick_timer_)

BOOST_AUTO_TEST_CASE(leaders_tick_at_multiples_of_the_heartbeat) {
  BOOST_TEST(tick_timer{100}.plan(1'060, true, 1'010).value().delay.count() == 90);
  BOOST_TEST(tick_timer{100}.plan(1'060, false, 1'010).value().delay.count() <= 50);
}

BOOST_AUTO_TEST_CASE(only_an_earlier_tick_replaces_the_planned_one) {
  tick_timer timer{100};
  const auto late = timer.plan(2'000, false, 1'000).value();
  BOOST_TEST(!timer.plan(2'500, false, 1'100));
  const auto early = timer.plan(1'500, false, 1'100).value();
  BOOST_TEST(!timer.take(late.number));
  BOOST_TEST(timer.take(early.number));
  BOOST_TEST(timer.plan(1'500, false, 1'490).has_value());
}

BOOST_FIXTURE_TEST_CASE(followers_stand_in_an_order_for_each_partition, replica_surroundings) {
  BOOST_TEST(!election_rank(leader(), 0));
  BOOST_TEST(election_rank(follower(), 0).value() == 0U);
  BOOST_TEST(election_rank(group.at(id(3)), 0).value() == 1U);
  BOOST_TEST(election_rank(follower(), 1).value() == 1U);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(replica_reports_, replica_surroundings)

BOOST_AUTO_TEST_CASE(only_a_leader_tells_its_node_the_voters) {
  replica_news leading;
  replica_news following;
  put_consensus_into(leading, leader(), true);
  put_consensus_into(following, follower(), false);
  BOOST_TEST(leading.voters == (std::vector<uint32_t>{1, 2, 3}));
  BOOST_TEST((following.leader == id(1) && following.voters.empty() && !following.expelled));
  BOOST_TEST(is_worth_telling(leading, following));
  BOOST_TEST(!is_worth_telling(leading, leading));
  ReplicaStatus status;
  put_consensus_into(status, follower());
  BOOST_TEST((status.role() == "follower" && status.leader() == 1 && status.has_vote()));
}

BOOST_AUTO_TEST_CASE(a_reader_gets_the_committed_entries_that_it_has_not_seen) {
  const auto seen = leader().commit_index();
  commit("second");
  group.silent = {id(2), id(3)};
  commit("uncommitted");
  const auto progress = progress_of(leader(), true, 1, seen, options.max_entry_bytes);
  BOOST_TEST((progress.is_readable && progress.leads));
  BOOST_TEST((progress.entries.size() == 1 && progress.seen == seen + 1));
  BOOST_TEST(read_index(leader(), store, 0) == seen + 1);
}

BOOST_AUTO_TEST_SUITE_END()
