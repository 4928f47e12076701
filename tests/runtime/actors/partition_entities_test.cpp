// The parts of a partition that keep track of its entities, each on its own.
#include "actors/runtime/partitions/entity_table.hpp"
#include "actors/runtime/partitions/partition_recovery.hpp"
#include "actors/runtime/schedules/schedule_entity.hpp"
#include "actors/runtime/schedules/schedule_updater.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/cron_schedules.hpp"
#include "tests/runtime/actors/lone_partition.hpp"

#include <boost/test/unit_test.hpp>

using namespace touchline;
using namespace touchline::actors;

namespace {

const std::string ash = "team/en/ash";
const std::string elm = "team/en/elm";
const std::string oak = "team/en/oak";

struct with_entities : partition_testing::lone_partition {
  entity_slot& add(const std::string& address) {
    auto& x = entities.add(address, *kinds.find("team"), false);
    entities.begin_incarnation(x);
    return x;
  }

  entity_table entities{options, time, metrics};
  deadline_notifier deadlines{scope};
  effect_reports effects{scope};
};

/// Empty if there is no message.
std::string receiver_of(const std::optional<caf::message>& content) {
  return content ? content->get_as<header>(0).to : std::string{};
}

} // namespace

BOOST_FIXTURE_TEST_SUITE(entity_tables, with_entities)

BOOST_AUTO_TEST_CASE(an_earlier_actor_of_an_entity_is_not_recognised) {
  auto& x = add(ash);
  const auto earlier = x.incarnation;
  entities.begin_incarnation(x);
  BOOST_TEST(!entities.find(x.id, earlier));
  BOOST_TEST(entities.find(x.id, x.incarnation) == &x);
  entities.remove(x);
  BOOST_TEST(!entities.find(ash));
}

BOOST_AUTO_TEST_CASE(an_entity_counts_as_woken_until_it_has_nothing_left_to_store) {
  auto& x = add(ash);
  const auto wake_and_finish = [&](outcome_kind kind) {
    entities.enqueue(x, message_to(ash, TeamGet{}));
    entities.note_woken(x);
    entity_outcome outcome;
    outcome.kind = kind;
    entities.finish_message(x, outcome);
    return entities.woken();
  };
  BOOST_TEST(wake_and_finish(outcome_kind::answered) == 0u);
  BOOST_TEST(wake_and_finish(outcome_kind::recorded) == 1u);
  x.unapplied = 1;
  BOOST_TEST(wake_and_finish(outcome_kind::answered) == 1u);
  entities.remove(x);
  BOOST_TEST(entities.woken() == 0u);
}

BOOST_AUTO_TEST_CASE(the_least_recently_used_entity_leaves_unless_it_is_busy) {
  options.max_active_entities = 2;
  auto& first = add(ash);
  auto& second = add(elm);
  auto& third = add(oak);
  entities.enqueue(first, message_to(ash, TeamGet{}));
  entities.finish_message(first, {});
  BOOST_TEST((entities.plan_evictions().leaving == std::vector{&second}));
  second.unapplied = 1;
  BOOST_TEST((entities.plan_evictions().leaving == std::vector{&third}));
  entities.enqueue(third, message_to(oak, TeamGet{}));
  first.is_rebuilding = true;
  BOOST_TEST(entities.plan_evictions().leaving.empty());
  BOOST_TEST(entities.plan_evictions().is_over_limit);
  first.state = slot_state::passivating;
  BOOST_TEST(!entities.plan_evictions().is_over_limit);
}

BOOST_AUTO_TEST_CASE(an_entity_leaves_when_it_is_deleted_or_has_been_idle_for_long) {
  add(ash);
  auto& deleted = add(elm);
  entities.enqueue(deleted, message_to(elm, TeamGet{}));
  entity_outcome outcome;
  outcome.is_deleted = true;
  entities.finish_message(deleted, outcome);
  BOOST_TEST((entities.plan_evictions().leaving == std::vector{&deleted}));
  time.at_ms += options.idle_ms;
  BOOST_TEST(entities.plan_evictions().leaving.size() == 2u);
}

BOOST_AUTO_TEST_CASE(only_a_failed_handler_uses_an_attempt_of_its_message) {
  auto& x = add(ash);
  entities.enqueue(x, message_to(ash, TeamGet{}));
  entities.note_failure(x, {x.id, x.incarnation, UNAVAILABLE, "killed"});
  BOOST_TEST(x.waiting.front().attempts == 0u);
  const auto first_delay_ms = entities.back_off(x).value();
  entities.note_failure(x, {x.id, x.incarnation, HANDLER_FAILED, "thrown"});
  BOOST_TEST(x.waiting.front().attempts == 1u);
  BOOST_TEST(x.waiting.front().error == "thrown");
  BOOST_TEST(entities.back_off(x).value() > first_delay_ms);
}

BOOST_AUTO_TEST_CASE(entities_are_listed_in_pages_and_measured_once) {
  for (const auto& address : {oak, ash, elm})
    add(address);
  const auto page = entities.rows({{}, "*", ash, 1});
  BOOST_TEST_REQUIRE(page.rows.size() == 1u);
  BOOST_TEST(page.rows[0].address == elm);
  std::vector<caf::actor> to_measure;
  entities.loads({"*"}, to_measure);
  entities.loads({"*"}, to_measure);
  BOOST_TEST(to_measure.size() == 3u);
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(own_messages, with_entities)

BOOST_AUTO_TEST_CASE(a_deadline_is_repeated_until_the_entity_moves_it) {
  const auto take = [this] { return deadlines.take_due(deadlines.begin_round()); };
  const auto opened_ms = time.at_ms;
  deadlines.note_opened();
  deadlines.set(ash, opened_ms + 10);
  BOOST_TEST(!take());
  time.at_ms += 10;
  const auto first = take().value().get_as<header>(0);
  BOOST_TEST(first.to == ash);
  BOOST_TEST(first.resumed_ms == opened_ms);
  BOOST_TEST(!take());
  time.at_ms += options.redelivery_ms;
  BOOST_TEST(take().value().get_as<header>(0).id == first.id);
  deadlines.set(ash, 0);
  time.at_ms += options.redelivery_ms;
  BOOST_TEST(!take());
}

BOOST_AUTO_TEST_CASE(an_entity_with_effects_is_asked_until_it_has_reported_them) {
  effects.refresh(elm);
  BOOST_TEST(effects.is_complete());
  effects.note_stored(ash);
  BOOST_TEST(receiver_of(effects.take_request()) == ash);
  BOOST_TEST(!effects.take_request());
  time.at_ms += options.redelivery_ms;
  BOOST_TEST(receiver_of(effects.take_request()) == ash);
  effect_changes report;
  report.is_complete = true;
  effects.note_committed(ash, report);
  effects.refresh(ash);
  BOOST_TEST(effects.is_complete());
}

BOOST_AUTO_TEST_CASE(entities_with_standing_effects_are_found_in_the_store) {
  storage::write_batch batch;
  batch.append(ash, 1, "record");
  batch.append("mailer/en", 1, "record");
  write(batch);
  effects.find_standing_effects();
  BOOST_TEST(receiver_of(effects.take_request()) == "mailer/en");
  BOOST_TEST(!effects.take_request());
}

BOOST_AUTO_TEST_CASE(the_search_for_standing_effects_reads_one_page_at_a_time) {
  storage::write_batch batch;
  for (size_t i = 0; i <= recovery_page_rows; ++i)
    batch.append("mailer/" + std::to_string(i), 1, "record");
  write(batch);
  const auto report_all = [this] {
    effect_changes report;
    report.is_complete = true;
    size_t count = 0;
    for (; const auto request = effects.take_request(); ++count)
      effects.note_committed(receiver_of(request), report);
    return count;
  };
  BOOST_TEST(effects.find_standing_effects());
  BOOST_TEST(report_all() == recovery_page_rows);
  BOOST_TEST(!effects.is_complete());
  BOOST_TEST(!effects.find_standing_effects());
  BOOST_TEST(report_all() == 1u);
  BOOST_TEST(effects.is_complete());
}

BOOST_AUTO_TEST_CASE(schedules_are_updated_every_hour_and_when_an_upgrade_begins) {
  storage::write_batch batch;
  batch.append(schedules_address, 1, "record");
  write(batch);
  schedule_updater schedules{scope};
  BOOST_TEST(receiver_of(schedules.take_update()) == schedules_address);
  BOOST_TEST(!schedules.take_update());
  time.at_ms += 3'600'000;
  BOOST_TEST(schedules.take_update().has_value());
  routes.set_has_mixed_versions(true);
  BOOST_TEST(schedules.take_update().value().get_as<CronUpdate>(1).is_upgrading());
}

BOOST_AUTO_TEST_SUITE_END()

BOOST_FIXTURE_TEST_SUITE(recovery, with_entities)

BOOST_AUTO_TEST_CASE(messages_are_recovered_from_the_mark_on_and_only_by_their_own_partition) {
  storage::write_batch batch;
  for (uint64_t position = 1; position <= 3; ++position) {
    Record record;
    record.set_position(position);
    auto& sent = *record.add_outgoing();
    sent.set_to(oak);
    sent.set_message(number_of<TeamUpdate>);
    batch.append(ash, position, record.SerializeAsString());
  }
  batch.set_outbox(ash, 2);
  write(batch);
  const router two{2};
  for (const uint32_t index : {0U, 1U}) {
    outbox messages{16, 1'000};
    BOOST_TEST(!!recover_outbox({store, kinds, two, time, options, index}, messages));
    BOOST_TEST(messages.take_ready().size() == (two.index_of(ash) == index ? 2u : 0u));
  }
}

BOOST_AUTO_TEST_CASE(deadlines_are_read_in_pages_and_never_replace_newer_ones) {
  storage::write_batch batch;
  for (size_t i = 0; i < recovery_page_rows; ++i)
    stored_deadline{time.at_ms + 1'000}.put("team/de/" + std::to_string(i), batch);
  const std::string yew = "team/en/yew";
  for (const auto& address : {ash, elm, oak, yew})
    stored_deadline{time.at_ms}.put(address, batch);
  write(batch);
  const auto take = [this] { return receiver_of(deadlines.take_due(deadlines.begin_round())); };
  deadlines.set(ash, 0);
  BOOST_TEST(!!recover_deadlines(scope, deadlines, effects));
  BOOST_TEST(deadlines.unread_after().has_value());
  BOOST_TEST(take() == "");
  // These changes are committed, but the store does not have them yet.
  deadlines.set(elm, time.at_ms + 1);
  deadlines.hold(yew, 0, time.at_ms + 2);
  BOOST_TEST(!!recover_deadlines(scope, deadlines, effects));
  BOOST_TEST(!deadlines.unread_after());
  BOOST_TEST(take() == oak);
  BOOST_TEST(take() == "");
  time.at_ms += 2;
  BOOST_TEST(take() == elm);
  BOOST_TEST(take() == yew);
  BOOST_TEST(take() == "");
}

BOOST_AUTO_TEST_CASE(a_stored_deadline_also_says_whether_effects_are_pending) {
  storage::write_batch batch;
  stored_deadline{time.at_ms, false}.put(ash, batch);
  stored_deadline{0, true}.put(elm, batch);
  write(batch);
  BOOST_TEST(!!recover_deadlines(scope, deadlines, effects));
  BOOST_TEST(receiver_of(deadlines.take_due(deadlines.begin_round())) == ash);
  BOOST_TEST(!deadlines.take_due(deadlines.begin_round()));
  BOOST_TEST(receiver_of(effects.take_request()) == elm);
  BOOST_TEST(!effects.take_request());
}

BOOST_AUTO_TEST_SUITE_END()
