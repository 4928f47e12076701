// Workflows: their steps, endings and changes of code.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/runtime/message_json.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/workflows.hpp"
#include "nodes/application/open_workflows.hpp"
#include "nodes/simulation/kit/test_cluster.hpp"
#include "tests/runtime/workflows/steps_application.hpp"

namespace {

using namespace std::chrono_literals;
using namespace steps;
namespace kit = touchline::testing;
using stage = kit::workflow_stage;

void start(world& x, const std::string& script, const std::string& key = "j") {
  BOOST_TEST_REQUIRE(
    shown(x.ask<Begin>(fmt::format("key: '{}' script: '{}' count: 3", key, script))) == "begun");
  x.settle();
}

void nudge(world& x, const std::string& text, const std::string& key = "j") {
  BOOST_TEST_REQUIRE(x.ask<Nudge>(fmt::format("key: '{}' text: '{}'", key, text)).has_value());
}

bool is_at(world& x, stage expected) {
  return x.progress("job/j").stage == expected;
}

void slow_payments(world& x, std::chrono::hours delay) {
  x.fake<Pay>([](const auto&, const auto&) { return text_of("done"); }, {.delay = delay});
}

BOOST_AUTO_TEST_CASE(every_kind_of_step_happens_once_under_faults) {
  for (uint64_t seed = 0; seed < 6; ++seed) {
    world x{seed};
    if (seed == 0)
      x.crash({.times = kit::always});
    start(x, "every");
    x.run_for(3h);
    const auto expected
      = fmt::format("first;slow done fast 2;{};", seed % 2 == 0 ? "hi" : "nobody");
    if (seed % 2 == 0)
      BOOST_TEST(shown(x.ask<Poke>("key: 'j' text: 'hi'")) == expected);
    x.run_for(5h);
    BOOST_TEST(shown(x.ask<Look>("key: 'j'")) == expected);
    BOOST_TEST(x.log("a") == "first;fast;slow;sent;");
    BOOST_TEST(is_at(x, stage::completed));
    BOOST_TEST(x.problems() == "");
  }
}

BOOST_AUTO_TEST_CASE(messages_at_the_wrong_time_are_refused) {
  world x;
  BOOST_TEST(shown(x.ask<Begin>("key: 'j' script: 'unknown'")) == "INVALID_ARGUMENT");
  BOOST_TEST(shown(x.ask<Poke>("key: 'j'")) == "NOT_FOUND");
  BOOST_TEST(shown(x.ask<Look>("key: 'j'")) == "NOT_FOUND");
  start(x, "fan");
  BOOST_TEST(shown(x.ask<Begin>("key: 'j' script: 'fan'")) == "ALREADY_EXISTS");
  // The first waits until the end, and is never taken.
  for (int i = 0; i < 2; ++i)
    BOOST_TEST(shown(x.ask<Poke>("key: 'j'")) == "CONFLICT");
  BOOST_TEST(x.job() == "winner 2;3;2;1;");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(the_losers_of_a_race_take_no_signal) {
  world x;
  start(x, "race");
  nudge(x, "n1");
  nudge(x, "n2");
  BOOST_TEST(shown(x.ask<Poke>("key: 'j' text: 'p1'")) == "thanks");
  x.run_for(2h);
  BOOST_TEST(shown(x.ask<Poke>("key: 'j'")) == "INVALID_ARGUMENT");
  nudge(x, "n3");
  x.run_for(90min);
  BOOST_TEST(x.job() == "p1;n1;n2;n3;closed;");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(the_deadline_compensates_in_reverse_order) {
  world x{1};
  start(x, "saga");
  x.run_for(47h);
  BOOST_TEST(is_at(x, stage::running));
  x.run_for(2h);
  BOOST_TEST(x.log("a") == "reserve;sell;refund;release;");
  BOOST_TEST(x.job() == "DEADLINE_EXCEEDED");
  BOOST_TEST(is_at(x, stage::cancelled));
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_cancellation_during_a_payment_refunds_it_unless_the_workflow_commits) {
  for (const auto commits : {false, true}) {
    world x;
    slow_payments(x, 1h);
    start(x, commits ? "commit" : "saga");
    const auto stop = x.send<Stop>("key: 'j'");
    x.run_for(30min);
    BOOST_TEST(!x.is_answered(stop));
    BOOST_TEST(x.wait(stop).has_value() == !commits);
    x.run_for(50h);
    BOOST_TEST(x.log("a") == (commits ? "reserve;sell;" : "reserve;refund;release;"));
    BOOST_TEST(is_at(x, commits ? stage::running : stage::cancelled));
    BOOST_TEST(x.problems() == "");
  }
}

BOOST_AUTO_TEST_CASE(a_refused_compensation_waits_for_an_operator_after_the_others) {
  world x;
  start(x, "stubborn");
  BOOST_TEST(x.cancel("job/j").has_value());
  BOOST_TEST(x.retry(x.dead_letters().at(0)).has_value());
  BOOST_TEST(x.log("a") == "reserve;sell;release;");
  BOOST_TEST(x.progress("job/j").paused == "Its compensation peer.ask was refused: No.");
  x.deploy({.is_fixed = true});
  BOOST_TEST(x.retry(x.dead_letters().at(0)).has_value());
  BOOST_TEST(x.log("a") == "reserve;sell;release;stubborn;");
  BOOST_TEST(is_at(x, stage::cancelled));
  BOOST_TEST(x.dead_letters().empty());
}

BOOST_AUTO_TEST_CASE(a_failure_in_one_branch_refunds_the_payment_of_another) {
  world x;
  slow_payments(x, 1h);
  start(x, "branches");
  nudge(x, "");
  x.run_for(2h);
  BOOST_TEST(x.log("a") == "refund;");
  BOOST_TEST(x.job() == "nudged;");
  BOOST_TEST(is_at(x, stage::failed));
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(an_operators_cancellation_is_answered_while_a_call_is_open) {
  world x;
  slow_payments(x, 1h);
  start(x, "saga");
  BOOST_TEST(x.cancel("job/j").has_value());
  BOOST_TEST(is_at(x, stage::running));
  x.run_for(2h);
  BOOST_TEST(x.log("a") == "reserve;refund;release;");
}

BOOST_AUTO_TEST_CASE(no_signal_is_taken_after_the_deadline) {
  world x;
  slow_payments(x, 50h);
  start(x, "branches");
  x.run_for(49h);
  nudge(x, "");
  x.run_for(2h);
  BOOST_TEST(x.job() == "paid;");
  BOOST_TEST(is_at(x, stage::cancelled));
}

BOOST_AUTO_TEST_CASE(a_repeated_compensation_keeps_its_idempotency_key) {
  world x;
  std::vector<std::string> keys;
  x.fake<Print>([&](const auto&, const touchline::effect_attempt& attempt) {
    keys.push_back(attempt.idempotency_key);
    return touchline::try_again("No answer.");
  });
  start(x, "unprint");
  BOOST_TEST(x.cancel("job/j").has_value());
  x.run_for(1min);
  BOOST_TEST(x.retry(x.dead_letters().at(0)).has_value());
  x.run_for(1min);
  BOOST_TEST(std::ranges::count(keys, keys.at(0)) == 4);
}

BOOST_AUTO_TEST_CASE(a_flood_of_signals_is_refused_and_does_not_pause_the_workflow) {
  world x;
  slow_payments(x, 1h);
  start(x, "saga");
  Nudge large;
  large.set_key("j");
  large.set_text(std::string(900'000, 'x'));
  for (int i = 0; i < 5; ++i)
    BOOST_TEST(x.ask(large).has_value() == (i < 2));
  x.run_for(2h);
  BOOST_TEST(x.log("a") == "reserve;sell;");
  BOOST_TEST(x.ask<Stop>("key: 'j'").has_value());
}

BOOST_AUTO_TEST_CASE(a_changed_step_pauses_the_workflow_until_it_is_behind_since) {
  world x;
  start(x, "versions");
  start(x, "versions", "young");
  nudge(x, "go");
  x.deploy({.version = 2});
  for (const auto* text : {"one", "two", "too late"})
    nudge(x, text);
  const auto letters = x.dead_letters();
  BOOST_TEST_REQUIRE(letters.size() == 1U);
  BOOST_TEST(letters[0].error.starts_with(
               "The workflow job/j is paused. Step 2 is a wait for job.nudge in the "
               "journal, but a call of peer.ask to peer/a in this program."),
             letters[0].error);
  BOOST_TEST(!x.retry(letters[0]));
  BOOST_TEST(!x.cancel("job/j"));
  BOOST_TEST(x.log("a") == "");

  x.deploy({.version = 3});
  BOOST_TEST(x.retry(letters[0]).has_value());
  BOOST_TEST(x.job() == "one;two;");
  BOOST_TEST(is_at(x, stage::completed));
  nudge(x, "go", "young");
  x.unload();
  nudge(x, "one", "young");
  BOOST_TEST(x.job("young") == "new;one;");
  BOOST_TEST(x.dead_letters().empty());
}

BOOST_AUTO_TEST_CASE(an_exception_pauses_the_workflow_and_loses_no_input) {
  world x;
  start(x, "versions");
  nudge(x, "go");
  nudge(x, "throw");
  BOOST_TEST(x.progress("job/j").paused == "Its function throws before step 3: a bug");
  x.deploy({.is_fixed = true});
  nudge(x, "next");
  BOOST_TEST(x.job() == "throw;next;");
  BOOST_TEST(x.progress("job/j").paused == "");
}

BOOST_AUTO_TEST_CASE(a_restart_keeps_the_status_the_signals_and_the_deadline) {
  world x{2};
  start(x, "loop");
  for (const auto* text : {"a", "b", "c"})
    nudge(x, text);
  x.run_for(49h);
  BOOST_TEST(x.job() == "3a;4b;5c;");
  BOOST_TEST(is_at(x, stage::cancelled));
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(endless_workflows_are_paused) {
  world x;
  start(x, "spin");
  start(x, "endless", "long");
  x.run_for(90min);
  BOOST_TEST(x.progress("job/j").paused.starts_with("It restarts again and again"));
  BOOST_TEST(x.progress("job/long").paused.starts_with("Its journal would exceed"));
  BOOST_TEST(x.dead_letters().size() == 2U);
}

BOOST_AUTO_TEST_CASE(workflows_that_wait_for_each_other_time_out) {
  world x;
  start(x, "cycle");
  x.run_for(3h);
  BOOST_TEST(x.job() == "DEADLINE_EXCEEDED;");
  BOOST_TEST(x.job("child") == "DEADLINE_EXCEEDED;");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_workflow_expires_only_after_its_last_effect) {
  world x;
  slow_payments(x, 150h);
  start(x, "farewell");
  x.run_for(240h);
  BOOST_TEST(is_at(x, stage::completed));
  x.run_for(20h);
  BOOST_TEST(is_at(x, stage::expired));
  BOOST_TEST(shown(x.ask<Look>("key: 'j'")) == "NOT_FOUND");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(the_snapshot_of_a_called_entity_does_not_name_the_workflows) {
  kit::unclassified_fields(steps_application());
  touchline::simulated::test_cluster x{1, {.faults = false}};
  Begin begin;
  begin.set_script("every");
  for (const auto* key : {"j", "k", "l"}) {
    begin.set_key(key);
    BOOST_TEST(x.ask(*touchline::catalogue_data::find("job.begin"), begin).ok());
  }
  x.unload();
  const auto snapshot = x.settled_store().read_snapshot("peer/a").value().value();
  BOOST_TEST(snapshot.position == 3U);
  BOOST_TEST(snapshot.bytes.find("first;first;first;") != std::string::npos);
  BOOST_TEST(snapshot.bytes.find("job/") == std::string::npos);
}

struct stored_job {
  static constexpr std::string_view kind = "job";
  using state = touchline::WorkflowState;
};

std::string listed_steps(world& x, const std::string& key) {
  x.settle();
  std::string out;
  for (const auto& step : touchline::nodes::steps_of_workflow(x.state<stored_job>(key)))
    out += fmt::format("{} {} {};", step.number(), step.kind(), step.state());
  return out;
}

BOOST_AUTO_TEST_CASE(operators_see_steps_across_races_restarts_and_refused_compensations) {
  world x;
  for (const auto* script : {"race", "loop", "stubborn"})
    start(x, script, script);
  // Both signals arrive before their workflows wait for them.
  nudge(x, "early", "race");
  nudge(x, "early", "loop");
  x.run_for(90min);
  BOOST_TEST(listed_steps(x, "race")
             == "1 sleep done;2 sleep passed;3 signal passed;4 signal done;"
                "5 signal waiting;6 signal waiting;");
  BOOST_TEST(listed_steps(x, "loop") == "3 sleep waiting;");
  x.run_for(48h);
  BOOST_TEST(listed_steps(x, "race") == "");
  BOOST_TEST(listed_steps(x, "stubborn")
             == "1 call done;2 call done;3 call done;4 signal passed;5 call refused;6 call done;");
}

BOOST_AUTO_TEST_CASE(a_journal_is_shown_by_its_fields_and_without_secrets) {
  kit::unclassified_fields(steps_application());
  Begin begin;
  begin.set_script("saga");
  begin.set_card("4242");
  touchline::WorkflowState state;
  *state.add_journal()->mutable_input()->mutable_message()
    = touchline::message_payload(touchline::number_of<Begin>, begin);
  BOOST_TEST(
    touchline::to_json(state).dump()
    == R"({"journal":[{"input":{"message":{"body":{"script":"saga"},"name":"job.begin"}}}]})");
}

} // namespace
