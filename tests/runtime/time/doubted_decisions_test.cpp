// What entities decide while the clock is in doubt, and after it has been corrected or confirmed.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/league/league_deletion/league_deletion.hpp"
#include "actors/league/mail_manager/mail_manager.hpp"
#include "actors/league/retention/retention.hpp"
#include "actors/runtime/time/relative_timers.hpp"
#include "actors/runtime/time/timer_table.hpp"

using namespace touchline;
using namespace touchline::actors;

namespace {

constexpr int64_t hour = 3'600'000;
constexpr int64_t day = 24 * hour;
constexpr int64_t year = 365 * day;
constexpr int64_t today = 1'800'000'000'000;

header at(int64_t time_ms, clock_doubt doubt = {}) {
  header head;
  head.time_ms = time_ms;
  head.doubt = doubt;
  return head;
}

/// Decides and applies. False for a refusal.
template <class Entity, class Message>
bool handle(typename Entity::state& state, const Message& message, const header& head) {
  const auto decided = Entity::decide(state, message, head);
  if (decided)
    for (const auto& event : decided->events)
      Entity::apply(state, event);
  return decided.has_value();
}

encoded_decision start_timers(int64_t time_ms, const clock_doubt& doubt) {
  return decide_with_doubt(at(time_ms), doubt,
                           [](const header& head) {
                             encoded_decision out;
                             out.timers = {{"delay", head.time_ms + hour}, {"date", today + day}};
                             return out;
                           })
    .value();
}

timer_table table_of(const timer_delay& delay) {
  Record record;
  auto& timer = *record.add_timer();
  timer.set_name("delay");
  timer.set_due_ms(1);
  timer.set_latest_due_ms(delay.latest_due_ms);
  timer.set_delay_ms(delay.delay_ms);
  timer_table table;
  table.apply(record);
  EntitySnapshot snapshot;
  table.save(snapshot);
  timer_table loaded;
  loaded.load(snapshot);
  return loaded;
}

} // namespace

BOOST_AUTO_TEST_CASE(a_delay_runs_for_its_length_whichever_time_is_right) {
  for (const auto wrong_by : {year, -year}) {
    const auto earlier = std::min(today, today + wrong_by);
    const auto later = std::max(today, today + wrong_by);
    const auto decided
      = start_timers(today + wrong_by, {today + wrong_by - earlier, later - today - wrong_by});
    BOOST_TEST(decided.timers.at(0).due_ms == earlier + hour);
    BOOST_TEST(decided.timers.at(1).due_ms == today + day);
    BOOST_TEST_REQUIRE(decided.timer_delays.size() == 1U);
    const auto table = table_of(decided.timer_delays.at(0));
    BOOST_TEST(!table.postponement("delay", earlier + hour));
    BOOST_TEST(table.postponement("delay", later + 1).value_or(0) == later + hour);
    BOOST_TEST(!table.postponement("delay", later + hour));
  }
}

BOOST_AUTO_TEST_CASE(a_grace_period_that_a_wrong_clock_has_put_off_starts_again) {
  LeagueDeletion state;
  state.set_stage(GRACE_PERIOD);
  state.set_due_ms(today + year);
  DeletionAdvance advance;
  advance.set_completed(GRACE_PERIOD);
  BOOST_TEST(handle<league_deletion>(state, advance, at(today)));
  BOOST_TEST(state.stage() == GRACE_PERIOD);
  BOOST_TEST(state.due_ms() == today + (30 * day));
  BOOST_TEST(!handle<league_deletion>(state, advance, at(today + year, {year, 0})));
  BOOST_TEST(!handle<league_deletion>(state, advance, at(today - year, {0, year})));
  BOOST_TEST(handle<league_deletion>(state, advance, at(today + year)));
  BOOST_TEST(state.stage() == CLOSING_KEYS);
}

BOOST_AUTO_TEST_CASE(retention_erases_nobody_by_a_doubted_time) {
  Retention state;
  state.set_months(12);
  RetentionReview review;
  review.set_months(12);
  auto& person = *review.add_people();
  person.add_ids("ash.1");
  person.set_left_ms(today - (2 * year));
  // A notice that is dated by a wrong clock does not keep the person for another ten years.
  handle<retention>(state, review, at(today + (10 * year), {10 * year, 0}));
  handle<retention>(state, review, at(today));
  BOOST_TEST(state.people(0).erase_ms() == today + (30 * day));
  for (int64_t days = 1; days < 30; ++days) {
    handle<retention>(state, review, at(today + year + (days * day), {year, 0}));
    BOOST_TEST(!state.people(0).erasing());
  }
  handle<retention>(state, review, at(today + (30 * day)));
  BOOST_TEST(state.people(0).erasing());
}

BOOST_AUTO_TEST_CASE(a_queue_that_a_trusted_but_wrong_clock_has_dated_goes_on) {
  MailManagerState state;
  state.set_next_day_ms(today + year);
  auto& waiting = *state.add_waiting();
  waiting.mutable_letter()->set_letter(1);
  waiting.mutable_letter()->set_due_ms(today + year);
  waiting.set_taken_until_ms(today + year);
  waiting.set_since_ms(today);
  BOOST_TEST(handle<mail_manager>(state, MailTake{}, at(today)));
  BOOST_TEST(state.waiting(0).letter().attempts() == 1U);
  BOOST_TEST(state.next_day_ms() <= today + day);
  // A doubted time does not make it expire.
  handle<mail_manager>(state, MailTake{}, at(today + year, {year, 0}));
  BOOST_TEST(state.failed_size() == 0);
}
