// A partition's archiving, loading, erasure and rebuilding, each on its own.
#include "actors/runtime/partitions/archive_runner.hpp"
#include "actors/runtime/partitions/stream_redaction.hpp"
#include "actors/runtime/partitions/sweep_queue.hpp"
#include "actors/runtime/partitions/tenant_loads.hpp"
#include "messages/league/clubs/teams.hpp"
#include "tests/runtime/actors/lone_partition.hpp"

#include <boost/test/unit_test.hpp>

using namespace touchline;
using namespace touchline::actors;

namespace {

const std::string ash = "team/en/ash";
const std::string oak = "team/en/oak";

struct with_jobs : partition_testing::lone_partition {
  with_jobs() { BOOST_TEST_REQUIRE(!!loads.recover()); }

  /// Locks the tenant "en" for the job "job".
  void lock(LoadStage stage) {
    TenantLocks locks;
    auto& x = *locks.add_locks();
    x.set_tenant("en");
    x.set_job("job");
    x.set_stage(stage);
    pending_outcome entry;
    entry.number = number_of<TenantLock>;
    entry.address = loader;
    entry.reply.body = locks.SerializeAsString();
    loads.note_record(entry);
  }

  template <class Part>
  static auto screen(Part& part, waiting_message message) {
    return part.screen(message.head(), message);
  }

  load_verdict load(uint64_t position, const std::string& job = "job") {
    storage::write_batch batch;
    batch.append(ash, position, "record");
    batch.set_outbox(ash, position);
    TenantLoad body;
    body.set_job(job);
    body.set_batch(batch.encode());
    return screen(loads, message_to(loader, body));
  }

  redaction_verdict redact(const std::string& address) {
    EntityRedact body;
    body.set_address(address);
    return screen(redaction, message_to(loader, body));
  }

  std::string loader = loader_address(0, 1);
  entity_table entities{options, time, metrics};
  archive_runner archiving{scope, commits, metrics};
  tenant_loads loads{scope, commits, entities};
  stream_redaction redaction{scope, "node", commits, archiving.passes(), loads};
  sweep_queue sweeps{scope, commits};
};

} // namespace

BOOST_FIXTURE_TEST_SUITE(archive_runners, with_jobs)

BOOST_AUTO_TEST_CASE(an_operator_is_answered_when_the_last_step_is_in_the_store) {
  archiving.archive_everything(new_caller().promise);
  BOOST_TEST(!archiving.next_request());
  apply_all();
  BOOST_TEST(archiving.next_request().value().everything);
  storage::archive_step step;
  step.at_end = true;
  step.batch.clear_outbox(ash);
  archiving.passes().planned(step, archiving.commit(step), time.at_ms);
  archiving.next_request();
  BOOST_TEST(!next_answer());
  apply_all();
  archiving.next_request();
  BOOST_TEST(next_answer().value().ok());
}

BOOST_AUTO_TEST_CASE(an_operator_is_told_why_archiving_has_failed) {
  archiving.archive_everything(new_caller().promise);
  archiving.note_failure({storage::error_code::damaged, "a block is damaged"});
  BOOST_TEST(next_answer().value().code == DAMAGED);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(loading, with_jobs)

BOOST_AUTO_TEST_CASE(a_lock_stops_the_messages_of_its_tenant_only) {
  lock(LOAD_CLEARING);
  BOOST_TEST(screen(loads, message_to(ash, TeamGet{})).refused.has_value());
  BOOST_TEST(!screen(loads, message_to("team/de/ash", TeamGet{})).is_taken);
  BOOST_TEST(!screen(loads, message_to(ash, TeamUpdate{}, oak)).is_taken);
  lock(LOAD_WRITING);
  BOOST_TEST(screen(loads, message_to(ash, TeamUpdate{}, oak)).is_taken);
}

BOOST_AUTO_TEST_CASE(a_batch_is_written_once_and_one_at_a_time) {
  lock(LOAD_WRITING);
  BOOST_TEST(!load(1).refused);
  BOOST_TEST(load(2).refused.value().code == UNAVAILABLE);
  make_durable(commits.last());
  BOOST_TEST(!loads.applied_load());
  apply_all();
  BOOST_TEST_REQUIRE(loads.applied_load() != nullptr);
  BOOST_TEST(loads.take_load().marks.size() == 1u);
  BOOST_TEST(!load(1).refused);
  BOOST_TEST_REQUIRE(log.batches.size() == 1u);
  BOOST_TEST(log.batches[0].empty());
}

BOOST_AUTO_TEST_CASE(a_batch_is_refused_for_another_job_a_gap_or_an_active_entity) {
  lock(LOAD_WRITING);
  BOOST_TEST(load(1, "other").refused.value().code == load_superseded().code);
  BOOST_TEST(load(2).refused.value().code == CONFLICT);
  entities.add(ash, *kinds.find("team"), false);
  BOOST_TEST(load(1).to_unload == std::vector{ash});
  BOOST_TEST(commits.last() == 0u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(erasure, with_jobs)

BOOST_AUTO_TEST_CASE(a_rewrite_waits_until_the_entity_has_left_and_its_records_are_stored) {
  BOOST_TEST_REQUIRE(redact(ash).has_begun);
  BOOST_TEST(redaction.next_step(true, false).must_unload);
  redaction.next_step(false, true);
  BOOST_TEST(commits.last() == 0u);
  redaction.next_step(false, false);
  BOOST_TEST(!redaction.next_step(false, false).plan);
  apply_all();
  BOOST_TEST(redaction.next_step(false, false).plan.value().rewrite.value().address == ash);
  storage::archive_step last;
  last.at_end = true;
  BOOST_TEST(!redaction.note_planned(last, commits.submit_barrier()));
  BOOST_TEST(!redaction.next_step(false, false).outcome);
  apply_all();
  BOOST_TEST(redaction.next_step(false, false).outcome.value().code == OK);
}

BOOST_AUTO_TEST_CASE(messages_to_the_entity_are_held_up_to_a_limit) {
  options.max_waiting_messages = 1;
  redact(ash);
  BOOST_TEST(redact(oak).refused.value().code == UNAVAILABLE);
  BOOST_TEST(!screen(redaction, message_to(oak, TeamGet{})).is_taken);
  // The entity must be able to finish the messages that it has sent to itself.
  BOOST_TEST(!screen(redaction, message_to(ash, TeamUpdate{}, ash)).is_taken);
  BOOST_TEST(screen(redaction, message_to(ash, TeamGet{})).is_taken);
  BOOST_TEST(screen(redaction, message_to(ash, TeamGet{})).refused.value().code == OVERLOADED);
  BOOST_TEST(redaction.end().held.size() == 1u);
}

BOOST_AUTO_TEST_CASE(an_entity_that_keeps_sending_is_not_rewritten) {
  redact(ash);
  time.at_ms += 60'000;
  BOOST_TEST(redaction.next_step(false, true).outcome.value().code == UNAVAILABLE);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(rebuilding, with_jobs)

BOOST_AUTO_TEST_CASE(an_order_rebuilds_a_few_entities_at_a_time_and_ends_when_they_are_stored) {
  storage::write_batch batch;
  for (size_t i = 0; i <= max_parallel_rebuilds; ++i)
    batch.append(ash + std::to_string(i), 1, "record");
  commits.submit(std::move(batch));
  const rebuild_request order{7, "team", true};
  BOOST_TEST(!sweeps.order(order, false).is_known);
  BOOST_TEST(sweeps.order(order, true).is_known);
  sweeps.tick();
  BOOST_TEST(!sweeps.advance(true));
  apply_all();
  auto page = sweeps.advance(true).value().read();
  BOOST_TEST(sweeps.take_page(page));
  std::vector<std::string> running;
  while (const auto address = sweeps.take_next(0))
    if (sweeps.begin(*address, true))
      running.push_back(*address);
  BOOST_TEST_REQUIRE(running.size() == max_parallel_rebuilds);
  for (const auto& address : running)
    sweeps.end(address, {});
  BOOST_TEST(sweeps.take_next(0).has_value());
  sweeps.skip("blocked");
  sweeps.advance(false);
  BOOST_TEST(!sweeps.order(order, true).is_done);
  apply_all();
  sweeps.advance(false);
  const auto status = sweeps.order(order, true);
  BOOST_TEST(status.is_done);
  BOOST_TEST(status.rebuilt == max_parallel_rebuilds);
  BOOST_TEST(status.error == "blocked");
}

BOOST_AUTO_TEST_CASE(the_background_sweep_starts_late_and_skips_entities_in_memory) {
  sweeps.tick();
  BOOST_TEST(!sweeps.advance(true));
  time.at_ms += 60'000;
  sweeps.tick();
  BOOST_TEST(sweeps.advance(true).value().order == 0u);
  BOOST_TEST(!sweeps.begin(ash, true));
  BOOST_TEST(sweeps.begin(oak, false));
}

BOOST_AUTO_TEST_SUITE_END()
