// Running a failed workflow again, from its start or from a step.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "messages/runtime/effects.hpp"
#include "tests/runtime/workflows/family_application.hpp"

#include <utility>

namespace {

using namespace std::chrono_literals;
using namespace family;

/// Its steps are: 1 a sleep, 2 look, 3 a signal, 4 label, 5 post, which fails.
void fail_delivery(world& x, const std::string& script = "deliver") {
  x.refused = {"psot"};
  x.begin(script);
  x.nudge("go");
  x.run_for(1h);
  BOOST_TEST_REQUIRE(x.stage() == "failed");
  x.acts.clear();
  x.attempts.clear();
}

void fix(world& x) {
  x.unload();
  is_fixed() = true;
}

std::string refusal_of(const tl::expected<void, touchline::refusal>& result) {
  return result ? "accepted" : result.error().text.text();
}

size_t count_of(const std::string& text, const std::string& part) {
  size_t count = 0;
  for (auto at = text.find(part); at != std::string::npos; at = text.find(part, at + 1))
    ++count;
  return count;
}

BOOST_AUTO_TEST_CASE(steps_from_the_chosen_one_run_again_and_earlier_ones_do_not) {
  for (uint32_t step = 0; step <= 5; ++step)
    for (const uint64_t seed : {0U, step + 1})
      BOOST_TEST_CONTEXT("step " << step << ", seed " << seed) {
        world x{seed};
        fail_delivery(x);
        fix(x);
        BOOST_TEST(refusal_of(x.rerun("job/j", step)) == "accepted");
        x.unload();
        x.run_for(1h);
        BOOST_TEST(x.stage() == "running");
        BOOST_TEST(x.progress("job/j").failure == "");
        x.run_for(11h);
        BOOST_TEST(x.log() == "look;go;post;(label);");
        BOOST_TEST((x.attempts["look"] > 0) == (step <= 2));
        BOOST_TEST((x.attempts["label"] > 0) == (step <= 4));
        BOOST_TEST(x.acts == "post;thank;");
        BOOST_TEST(x.stage() == "completed");
        BOOST_TEST(x.problems() == "");
      }
}

BOOST_AUTO_TEST_CASE(a_rerun_that_fails_can_be_run_again_from_another_step) {
  world x;
  fail_delivery(x);
  for (const auto step : {5U, 4U, 5U}) {
    BOOST_TEST(refusal_of(x.rerun("job/j", step)) == "accepted");
    BOOST_TEST(x.stage() == "failed");
  }
  x.run_for(20h);
  fix(x);
  BOOST_TEST(refusal_of(x.rerun("job/j", 5)) == "accepted");
  x.run_for(1min);
  BOOST_TEST(x.acts == "post;thank;");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(steps_that_were_compensated_are_only_kept_on_request) {
  world x;
  fail_delivery(x, "deliver-with-undo");
  for (const auto step : {6U, 7U})
    BOOST_TEST(refusal_of(x.rerun("job/j", step, true)).contains("fail again before step 6: No."));
  fix(x);
  BOOST_TEST(
    refusal_of(x.rerun("job/j", 5)).contains("Its compensations (outside.act) may have undone"));
  BOOST_TEST(x.stage() == "failed");
  BOOST_TEST(refusal_of(x.rerun("job/j", 5, true)) == "accepted");
  x.run_for(11h);
  BOOST_TEST(x.acts == "post;thank;");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(effects_get_new_keys_after_a_compensation) {
  world x;
  fail_delivery(x, "deliver-with-undo");
  fix(x);
  BOOST_TEST(refusal_of(x.rerun("job/j")) == "accepted");
  x.run_for(11h);
  for (const auto* act : {"look", "label", "post"})
    BOOST_TEST(count_of(x.acts, act) == 1U, act);
}

// Nobody knows whether the effect has acted, so the service must be able to recognise the repeat.
BOOST_AUTO_TEST_CASE(a_call_that_an_operator_failed_keeps_its_key) {
  world x;
  x.failing = {"draw"};
  x.begin("draw", {"without a restart"});
  const auto key = std::exchange(x.last_key, {});
  BOOST_TEST_REQUIRE(x.ask<touchline::EffectsFail>("kind: 'job' key: 'j' call: 1").has_value());
  x.run_for(1min);
  BOOST_TEST_REQUIRE(x.stage() == "failed");
  x.failing.clear();
  BOOST_TEST(refusal_of(x.rerun("job/j")) == "accepted");
  BOOST_TEST(x.stage() == "completed");
  BOOST_TEST(x.last_key == key);
}

BOOST_AUTO_TEST_CASE(a_rerun_gets_the_answer_of_a_child_that_has_completed) {
  world x;
  x.refused = {"post"};
  x.begin("errand");
  x.refused.clear();
  BOOST_TEST(refusal_of(x.rerun("job/j")) == "accepted");
  BOOST_TEST(x.stage() == "completed");
  BOOST_TEST(x.log() == "(receipt);");
}

BOOST_AUTO_TEST_CASE(a_rerun_that_cannot_work_is_refused_and_changes_nothing) {
  world x;
  BOOST_TEST(x.rerun("job/j").error().code == touchline::NOT_FOUND);
  x.begin("quick", {}, "done");
  BOOST_TEST(refusal_of(x.rerun("job/done")).contains("It has completed"));
  x.begin("wait", {}, "open");
  BOOST_TEST(refusal_of(x.rerun("job/open")).contains("It has not ended"));
  x.refused = {"post"};
  x.begin("change");
  BOOST_TEST(refusal_of(x.rerun("job/j", 9)).contains("Choose step 3 or an earlier one"));
  fix(x);
  x.refused.clear();
  BOOST_TEST(refusal_of(x.rerun("job/j", 2)).contains("Step 1 is a call of outside.act"));
  BOOST_TEST(x.stage() == "failed");
  BOOST_TEST(refusal_of(x.rerun("job/j")) == "accepted");
  x.run_for(1min);
  BOOST_TEST(x.stage() == "completed");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_cancelled_workflow_can_go_on_where_it_was) {
  world x;
  x.begin("deliver");
  BOOST_TEST(x.cancel("job/j").has_value());
  fix(x);
  BOOST_TEST(refusal_of(x.rerun("job/j", 4)) == "accepted");
  x.nudge("after all");
  x.run_for(10h);
  BOOST_TEST(x.log() == "look;after all;post;(label);");
  BOOST_TEST(x.attempts["look"] == 1);
  BOOST_TEST(x.stage() == "completed");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_parents_rerun_repeats_only_the_children_that_did_not_complete) {
  for (uint64_t seed = 0; seed < 4; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      world x{seed};
      x.begin("require", {"wait", "wait", "wait"});
      x.run_for(1h);
      x.nudge("first", "j.0");
      x.run_for(1h);
      x.nudge("fail", "j.1");
      x.run_for(1h);
      BOOST_TEST(refusal_of(x.rerun("job/j")) == "accepted");
      x.run_for(1h);
      x.nudge("second", "j.1");
      x.nudge("third", "j.2");
      x.run_for(1h);
      BOOST_TEST(x.log() == "(first;);(second;);(third;);");
      BOOST_TEST(count_of(x.acts, "book j.0") == 1U);
      BOOST_TEST(count_of(x.acts, "book j.1") == 2U);
      BOOST_TEST(x.problems() == "");
    }
}

BOOST_AUTO_TEST_CASE(a_rerun_has_the_same_ids) {
  world x;
  x.refused = {"draw"};
  x.begin("draw");
  const auto first = x.log();
  x.refused.clear();
  BOOST_TEST(refusal_of(x.rerun("job/j")) == "accepted");
  BOOST_TEST(x.stage() == "completed");
  BOOST_TEST(x.log().starts_with(first));
}

} // namespace
