// The decisions of the schedules' entity, and schedules on a simulated cluster.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "actors/runtime/schedules/schedule_definitions.hpp"
#include "actors/runtime/schedules/schedule_entity.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/operations.hpp"
#include "nodes/application/installed_application.hpp"
#include "tests/runtime/schedules/diary_application.hpp"
#include "touchline/testing.hpp"

#include <set>

namespace {

using namespace std::chrono_literals;
using namespace touchline;
using std::chrono::milliseconds;

application scheduled_diary() {
  diary::Ring ring;
  ring.set_at("{timestamp}");
  diary::Review review;
  review.set_day("{date}");
  return diary::application()
    .schedule("note", diary::note(), "30 6 * * *", "Asia/Kolkata")
    .schedule("review", review, "0 3 * * *")
    .schedule("ring", ring, "0 3 * * *");
}

application noting(const std::string& cron, missed_runs missed = missed_runs::run_once) {
  return diary::application().schedule("note", diary::note(), cron, "UTC", missed);
}

/// The entity alone. Times count from the beginning of 2024.
struct lone_schedules {
  lone_schedules() { BOOST_TEST_REQUIRE(nodes::install(scheduled_diary()).value_or("") == ""); }

  static header at(milliseconds time, milliseconds ahead = {}, milliseconds behind = {}) {
    header head;
    head.time_ms = (std::chrono::sys_days{2024y / 1 / 1} + time).time_since_epoch().count();
    head.doubt = {ahead.count(), behind.count()};
    return head;
  }

  bool commit(const tl::expected<actors::encoded_decision, refusal>& decided) const {
    if (!decided)
      return false;
    live->apply_decided();
    BOOST_TEST(replayed->apply(decided->events.at(0)));
    BOOST_TEST(replayed->save() == live->save());
    return true;
  }

  bool update(const application& app, const header& head) const {
    return commit(
      live->decide(head, number_of<CronUpdate>, actors::schedule_update(app.parts().schedules)));
  }

  /// The text of the note that is sent, if any.
  std::string tick(const header& head) const {
    DeadlinePassed passed;
    passed.set_deadline_ms(live->deadline_ms());
    if (passed.deadline_ms() == 0 || passed.deadline_ms() > head.earliest_ms())
      return "";
    const auto decided = live->decide(head, number_of<DeadlinePassed>, passed);
    BOOST_TEST_REQUIRE(commit(decided));
    std::string text;
    for (const auto& x : decided->messages)
      text += x.call ? "effect" : dynamic_cast<const diary::Note&>(*x.body).text().lines(0);
    return text;
  }

  const CronStatus& status() const {
    return dynamic_cast<const CronTable&>(live->state_message()).entries(0).status();
  }

  std::unique_ptr<actors::entity> live = actors::schedule_kind({}).create();
  std::unique_ptr<actors::entity> replayed = actors::schedule_kind({}).create();
};

} // namespace

BOOST_FIXTURE_TEST_CASE(only_the_latest_missed_run_is_made_up, lone_schedules) {
  update(noting("0 6 * * *"), at(7h));
  BOOST_TEST(tick(at(29h)) == "");
  BOOST_TEST(tick(at(240h)) == "2024-01-10 06:00");
  BOOST_TEST(tick(at(245h)) == "");
  BOOST_TEST(tick(at(246h)) == "2024-01-11 06:00");
}

BOOST_FIXTURE_TEST_CASE(skip_drops_a_run_that_may_be_over_five_minutes_late, lone_schedules) {
  update(noting("0 6 * * *", missed_runs::skip), at(0h));
  BOOST_TEST(tick(at(6h + 6min)) == "");
  BOOST_TEST(status().problem() == "The run of 2024-01-01 06:00 was missed.");
  BOOST_TEST(tick(at(31h, 1h)) == "");
  BOOST_TEST(tick(at(246h + 5min)) == "2024-01-11 06:00");
  BOOST_TEST(status().problem() == "");
}

BOOST_FIXTURE_TEST_CASE(a_doubted_clock_does_not_move_runs, lone_schedules) {
  const auto app = noting("0 6 * * *");
  update(app, at(9'000h, 9'000h));
  BOOST_TEST(tick(at(9'006h, 9'000h)) == "2024-01-01 06:00");
  BOOST_TEST(!update(app, at(-9'000h, {}, 9'007h)));
  BOOST_TEST(tick(at(30h)) == "2024-01-02 06:00");
}

BOOST_FIXTURE_TEST_CASE(only_a_large_setback_repeats_runs, lone_schedules) {
  const auto app = noting("@hourly");
  update(app, at(0h));
  BOOST_TEST(tick(at(240h)) == "2024-01-11 00:00");
  BOOST_TEST(!update(app, at(237h)));
  BOOST_TEST(tick(at(240h)) == "");
  DeadlinePassed stale;
  stale.set_deadline_ms(live->deadline_ms());
  BOOST_TEST(update(app, at(0h)));
  BOOST_TEST(!live->decide(at(0h), number_of<DeadlinePassed>, stale));
  BOOST_TEST(tick(at(1h + 1s)) == "2024-01-01 01:00");
}

BOOST_FIXTURE_TEST_CASE(a_change_neither_loses_nor_repeats_a_run, lone_schedules) {
  update(noting("0 6 * * *"), at(0h));
  BOOST_TEST(!update(noting("0 6 * * *"), at(1h)));
  update(noting("0 2,6 * * *"), at(3h));
  BOOST_TEST(tick(at(3h)) == "");
  update(noting("0 6,18 * * *"), at(6h + 1s));
  BOOST_TEST(tick(at(6h + 1s)) == "2024-01-01 06:00");
  // The next leader's clock is slightly behind.
  update(noting("0 6,20 * * *"), at(6h - 9s));
  BOOST_TEST(tick(at(19h)) == "");
  BOOST_TEST(status().runs() == 1U);
  update(diary::application(), at(19h));
  BOOST_TEST(live->deadline_ms() == 0);
}

BOOST_FIXTURE_TEST_CASE(runs_of_a_stuck_effect_do_not_pile_up, lone_schedules) {
  update(diary::application().schedule("ring", diary::Ring{}, "@hourly"), at(0h));
  for (uint32_t run = 1; run <= actors::max_pending_runs; ++run)
    BOOST_TEST(tick(at(run * 1h)) == "effect");
  BOOST_TEST(tick(at(100h)) == "");
  commit(live->take_reply(at(100h), {number_of<diary::Ring>, "ring", {CONFLICT, "No bell."}}));
  BOOST_TEST(status().problem() == "The effect was refused: No bell.");
  BOOST_TEST(tick(at(101h)) == "effect");
}

BOOST_FIXTURE_TEST_CASE(mistakes_are_explained, lone_schedules) {
  const auto expect = [](std::string_view words, const auto&... schedule) {
    const auto app = noting("@daily").schedule(schedule...);
    const auto text = actors::check_schedules(app.parts().schedules).value_or("");
    BOOST_TEST(text.find(words) != std::string::npos, words << " in " << text);
  };
  expect("Two schedules", "note", diary::note(), "@daily");
  expect("Its name must be", "A b", diary::note(), "@daily");
  expect(R"("25" is not a valid hour)", "a", diary::note(), "0 25 * * *");
  expect(R"("Europe/Londn" is not known)", "a", diary::note(), "@daily", "Europe/Londn");
  expect("is a read", "a", diary::Read{}, "@daily");
  expect("reaches no receiver", "a", diary::note(""), "@daily");
  expect("An address must", "a", diary::note(std::string(300, 'x')), "@daily");
  expect("too large", "a", diary::note("main", std::string(70'000, 'x')), "@daily");
}

BOOST_FIXTURE_TEST_CASE(deadlines_cannot_come_from_outside, lone_schedules) {
  for (const auto* sender : {"outside", "operations"})
    BOOST_TEST(!catalogue_data::find(number_of<DeadlinePassed>)->is_sent_by(sender));
}

BOOST_AUTO_TEST_CASE(each_run_happens_once_under_faults) {
  for (uint64_t seed = 1; seed <= 6; ++seed) {
    BOOST_TEST_INFO_SCOPE("seed " << seed);
    std::set<std::string> keys;
    std::set<std::string> times;
    testing::simulation cluster{scheduled_diary(), seed, {.faults = seed > 2}};
    cluster.fake<diary::Ring>([&](const diary::Ring& x, const effect_attempt& attempt) {
      keys.insert(attempt.idempotency_key);
      times.insert(x.at());
      return result_of_call<diary::Ring>{};
    });
    if (seed % 2 == 0)
      cluster.crash({.entity = "cron-schedule", .times = testing::always});
    cluster.run_for(72h);
    BOOST_TEST(cluster.finish() == std::vector<std::string>{}, boost::test_tools::per_element());
    for (const auto* key : {"main", "reviews"}) {
      const auto lines = cluster.state<diary::book>(key).lines();
      BOOST_TEST_REQUIRE(lines.size() == 3);
      BOOST_TEST((lines[0] < lines[1] && lines[1] < lines[2]));
    }
    BOOST_TEST(cluster.state<diary::book>("main").lines(0).ends_with(" 06:30"));
    BOOST_TEST(keys.size() == 3U);
    const auto ring = cluster.ask(CronList{}).value().schedules(2).status();
    BOOST_TEST(times.contains(std::to_string(ring.last_run_ms() / 1'000)));
    BOOST_TEST(ring.pending() == 0U);
  }
}
