// The parts of a partition between an entity's outcome and its answer, each on its own.
#include "actors/runtime/partitions/open_commands.hpp"
#include "actors/runtime/partitions/outcome_queue.hpp"
#include "actors/runtime/partitions/side_read_table.hpp"
#include "messages/league/clubs/teams.hpp"
#include "tests/runtime/actors/lone_partition.hpp"

#include <boost/test/unit_test.hpp>

using namespace touchline;
using namespace touchline::actors;

namespace {

const std::string ash = "team/en/ash";
const std::string oak = "team/en/oak";

struct committing : partition_testing::lone_partition {
  template <class Message>
  pending_outcome outcome_of(const Message& body, outcome_kind kind,
                             const std::string& sender = {}) {
    auto message = message_to(ash, body, sender);
    entity_outcome outcome;
    outcome.kind = kind;
    return make_pending_outcome(ash, message, outcome, routes);
  }

  pending_outcome record() { return outcome_of(TeamUpdate{}, outcome_kind::recorded); }
  pending_outcome read() { return outcome_of(TeamGet{}, outcome_kind::answered); }

  /// Releases the record of a gateway's command whose message to another entity is unacknowledged.
  void release_telling_record() {
    delivery x;
    x.head.from = ash;
    x.head.to = oak;
    x.head.sequence = 1U << 16U;
    x.head.correlation = "one";
    x.head.by.from = front_origin;
    messages.reserve(ash, 1, 1);
    messages.add({x}, 0);
    auto entry = record();
    commands.accept();
    commands.release(entry);
  }

  void release_deferred_record() {
    auto entry = record();
    entry.deferred = true;
    commands.accept();
    commands.release(entry);
  }

  outcome_queue outcomes{commits, metrics};
  outbox messages{16, 1'000};
  open_commands commands{options, messages, metrics};
};

struct idle_workers final : side_reads {
  void take(side_read read) override { reads.push_back(std::move(read)); }

  std::vector<side_read> reads;
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(commit_queues, committing)

BOOST_AUTO_TEST_CASE(a_new_batch_does_not_overtake_the_backlog) {
  log.response = storage::submitted::overloaded;
  storage::write_batch batch;
  batch.append(ash, 1, "record");
  const auto ticket = commits.submit(std::move(batch));
  BOOST_TEST(ticket == 1u);
  commits.flush_backlog();
  log.response = storage::submitted::queued;
  BOOST_TEST(commits.submit_barrier() == 2u);
  BOOST_TEST(log.tickets.empty());
  commits.flush_backlog();
  BOOST_TEST_REQUIRE(log.tickets == (std::vector<uint64_t>{1, 2}));
  BOOST_TEST(!log.batches[0].empty());
  BOOST_TEST(!commits.has_backlog());
}

BOOST_AUTO_TEST_CASE(a_stopped_log_is_reported_at_once) {
  log.response = storage::submitted::stopped;
  commits.submit_barrier();
  BOOST_TEST(stopped == "Storage has stopped: the disk is broken");
  BOOST_TEST(!commits.has_backlog());
}

BOOST_AUTO_TEST_CASE(a_notice_names_only_the_low_bits_of_its_incarnation) {
  const commit_queue later{log, 0, 0x1'0002, 1, {}};
  BOOST_TEST(later.is_own({2, 1, 1, {}}));
  BOOST_TEST(!later.is_own({1, 1, 1, {}}));
}

BOOST_AUTO_TEST_CASE(a_record_is_watched_until_it_is_applied_and_is_hurried_once) {
  commits.watch_record(commits.submit_barrier(), 42);
  make_durable(1);
  BOOST_TEST(!commits.take_applied_record());
  commits.hurry_records();
  commits.hurry_records();
  commits.hurry_records_until(1);
  BOOST_TEST(commits.last() == 2u);
  apply_all();
  BOOST_TEST(commits.take_applied_record().value_or(0) == 42u);
  BOOST_TEST(!commits.has_record_until(2));
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(pending_outcomes, committing)

BOOST_AUTO_TEST_CASE(only_a_message_from_an_entity_is_acknowledged) {
  BOOST_TEST(!record().acknowledge);
  const auto entry = outcome_of(TeamUpdate{}, outcome_kind::recorded, oak);
  BOOST_TEST_REQUIRE(entry.acknowledge.has_value());
  BOOST_TEST(entry.acknowledge->from == oak);
  BOOST_TEST(entry.acknowledge->to == ash);
  BOOST_TEST(entry.acknowledge->sequence == 7u);
}

BOOST_AUTO_TEST_CASE(a_dropped_message_is_marked_only_if_every_node_understands_that) {
  BOOST_TEST(outcome_of(TeamUpdate{}, outcome_kind::dropped, oak).acknowledge->sequence
             == (7u | acknowledgement::dropped_bit));
  routes.set_revisions({1, 1});
  BOOST_TEST(outcome_of(TeamUpdate{}, outcome_kind::dropped, oak).acknowledge->sequence == 7u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(outcome_queues, committing)

BOOST_AUTO_TEST_CASE(a_record_waits_until_it_is_durable_and_a_dead_letter_until_it_is_applied) {
  outcomes.add(record(), {});
  auto letter = record();
  letter.settled_letter = ash + "@1";
  outcomes.add(std::move(letter), {});
  BOOST_TEST(!outcomes.has_ready());
  make_durable(2);
  BOOST_TEST_REQUIRE(outcomes.has_ready());
  BOOST_TEST(outcomes.take().ticket == 1u);
  BOOST_TEST(!outcomes.has_ready());
  apply_all();
  BOOST_TEST(outcomes.has_ready());
}

BOOST_AUTO_TEST_CASE(a_read_waits_only_if_it_has_seen_uncommitted_state) {
  commits.submit_barrier();
  auto entry = read();
  BOOST_TEST(!outcomes.hold_if_needed(entry, false, true));
  BOOST_TEST(outcomes.hold_if_needed(entry, false, false));
  BOOST_TEST(!outcomes.has_ready());
  make_durable(1);
  BOOST_TEST(outcomes.has_ready());
}

BOOST_AUTO_TEST_CASE(a_refusal_in_a_cluster_waits_for_proof_of_leadership) {
  auto entry = outcome_of(TeamUpdate{}, outcome_kind::answered);
  entry.reply.code = CONFLICT;
  BOOST_TEST(!outcomes.hold_if_needed(entry, false, true));
  log.has_replicas = true;
  entry.reply.code = TOO_MANY_ATTEMPTS;
  BOOST_TEST(!outcomes.hold_if_needed(entry, false, true));
  entry.reply.code = CONFLICT;
  BOOST_TEST(outcomes.hold_if_needed(entry, false, true));
  BOOST_TEST(commits.last() == 1u);
  BOOST_TEST(!outcomes.has_ready());
}

BOOST_AUTO_TEST_CASE(linearizable_reads_share_a_batch_that_is_submitted_after_they_arrive) {
  log.has_replicas = true;
  commits.submit_barrier();
  for (int i = 0; i < 2; ++i) {
    auto entry = read();
    BOOST_TEST(outcomes.hold_if_needed(entry, true, true));
  }
  BOOST_TEST(commits.last() == 1u);
  make_durable(1);
  BOOST_TEST(!outcomes.has_ready());
  outcomes.confirm_waiting_reads();
  outcomes.confirm_waiting_reads();
  BOOST_TEST(commits.last() == 2u);
  make_durable(2);
  BOOST_TEST(outcomes.has_ready());
}

BOOST_AUTO_TEST_CASE(a_failure_refuses_the_waiting_callers) {
  outcomes.add(record(), {});
  outcomes.refuse_all({UNAVAILABLE, "Failed."});
  BOOST_TEST(next_answer().value().code == UNAVAILABLE);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(answers, committing)

BOOST_AUTO_TEST_CASE(a_full_outbox_refuses_commands_but_not_reads) {
  options.max_outbox_messages = 1;
  options.max_in_flight_commands = 2;
  release_telling_record();
  BOOST_TEST(commands.check_room(number_of<TeamUpdate>, 0).value().code == OVERLOADED);
  BOOST_TEST(!commands.check_room(number_of<TeamGet>, 0));
  commands.accept();
  BOOST_TEST(commands.check_room(number_of<TeamGet>, 0).value().code == OVERLOADED);
}

BOOST_AUTO_TEST_CASE(an_answer_is_held_until_the_messages_of_its_command_are_acknowledged) {
  release_telling_record();
  commands.tick();
  BOOST_TEST(!next_answer());
  commands.release_held(ash, "one");
  BOOST_TEST(next_answer().value().ok());
  BOOST_TEST(commands.size() == 0u);
}

BOOST_AUTO_TEST_CASE(an_answer_is_not_held_for_ever) {
  release_telling_record();
  for (int64_t ms = 0; ms <= max_held_answer_ms; ms += options.tick_ms)
    commands.tick();
  BOOST_TEST(next_answer().value().ok());
  BOOST_TEST(metrics.early_answers->value() == 1);
}

BOOST_AUTO_TEST_CASE(a_later_record_gives_a_deferred_answer) {
  release_deferred_record();
  BOOST_TEST(!next_answer());
  auto later = outcome_of(TeamUpdate{}, outcome_kind::recorded, oak);
  later.late_answers.push_back(plain_answer("one", {CONFLICT, "Too late."}));
  commands.release(later);
  BOOST_TEST(next_answer().value().code == CONFLICT);
  BOOST_TEST(commands.size() == 0u);
}

BOOST_AUTO_TEST_CASE(a_failure_refuses_deferred_callers_but_sends_committed_answers) {
  release_deferred_record();
  release_telling_record();
  commands.refuse_all({UNAVAILABLE, "Failed."});
  BOOST_TEST(next_answer().value().code == UNAVAILABLE);
  BOOST_TEST(next_answer().value().ok());
}

BOOST_AUTO_TEST_CASE(a_tenant_has_a_limited_number_of_long_running_reads) {
  idle_workers workers;
  side_read_table table{&workers, routes, metrics};
  const auto begin = [&] {
    pending_outcome entry;
    entry.address = ash;
    table.begin(std::move(entry), caf::actor_cast<caf::actor>(server));
  };
  const auto finish = [&] {
    answer reply;
    server->receive([&](side_answer& x) { reply = table.finish(x).value().reply; },
                    caf::after(std::chrono::seconds{0}) >> [] { BOOST_ERROR("no result"); });
    return reply;
  };
  for (size_t i = 0; i <= max_side_reads; ++i)
    begin();
  BOOST_TEST_REQUIRE(workers.reads.size() == max_side_reads);
  BOOST_TEST(finish().code == OVERLOADED);
  workers.reads[0].done(std::string{"forecast"});
  BOOST_TEST(finish().body == "forecast");
  begin();
  BOOST_TEST(workers.reads.size() == max_side_reads + 1);
}

BOOST_AUTO_TEST_SUITE_END()
