// Child workflows, cancellations that do not wait for ever, and compensations' handles.
#define BOOST_TEST_DYN_LINK
#include <boost/test/unit_test.hpp>

#include "tests/runtime/workflows/family_application.hpp"

#include <regex>

namespace {

using namespace std::chrono_literals;
using namespace family;
namespace kit = touchline::testing;

bool is_before(const std::string& text, const std::string& first, const std::string& second) {
  return text.contains(second) && text.find(first) < text.find(second);
}

/// Seed 0 has no faults, but a crash between every two steps. TOUCHLINE_SEEDS=300 triples the
/// others.
void for_seeds(void (*scenario)(world&)) {
  const auto* wanted = std::getenv("TOUCHLINE_SEEDS");
  for (uint64_t seed = 0; seed <= (wanted ? std::stoull(wanted) : 100) / 50; ++seed)
    BOOST_TEST_CONTEXT("seed " << seed) {
      world x{seed};
      if (seed == 0)
        x.crash({.times = kit::always});
      scenario(x);
      BOOST_TEST(x.problems() == "");
    }
}

BOOST_AUTO_TEST_CASE(a_parent_gets_each_childs_final_status_or_failure) {
  for_seeds([](world& x) {
    x.begin("all", {"wait", "quick", "wait", "unknown"});
    x.run_for(1h);
    BOOST_TEST(x.stage() == "running");
    x.nudge("fail", "j.2");
    x.nudge("scanned", "j.0");
    x.run_for(1h);
    BOOST_TEST(x.log() == "(scanned;);(quick;);FORBIDDEN;INVALID_ARGUMENT;");
    BOOST_TEST(is_before(x.acts, "release j.2", "report j"));
    BOOST_TEST(x.stage() == "completed");
  });
}

BOOST_AUTO_TEST_CASE(a_cancellation_reaches_children_and_grandchildren_and_does_not_lapse) {
  for_seeds([](world& x) {
    x.begin("all", {"wait", "quick", "all/wait"});
    x.run_for(1h);
    BOOST_TEST(x.ask<Stop>("key: 'j'").has_value());
    x.run_for(1h);
    for (const auto* key : {"j", "j.0", "j.2", "j.2.0"})
      BOOST_TEST(x.stage(key) == "cancelled", key);
    BOOST_TEST(x.stage("j.1") == "completed");
    BOOST_TEST(x.acts.contains("undo j;"));
    BOOST_TEST(!x.acts.contains("report"));
  });
}

BOOST_AUTO_TEST_CASE(children_compensate_before_their_parent_which_sees_their_results) {
  world x;
  x.begin("all", {"wait", "quick", "all/wait"});
  const auto began_ms = x.now_ms();
  BOOST_TEST(x.ask<Stop>("key: 'j'").value().text() == "CONFLICT;(quick;);CONFLICT;");
  BOOST_TEST(x.now_ms() - began_ms < 60'000);
  x.settle();
  BOOST_TEST(is_before(x.acts, "release j.2.0", "undo j.2;"));
  BOOST_TEST(x.acts.ends_with("undo j;"));
}

BOOST_AUTO_TEST_CASE(a_parent_can_cancel_as_many_children_as_it_can_start) {
  world x;
  x.begin("each", std::vector<std::string>(2'048, "wait"));
  BOOST_TEST(x.stage() == "running");
  BOOST_TEST(x.stage("j.2047") == "running");
  BOOST_TEST(x.cancel("job/j").has_value());
  x.run_for(1h);
  for (const auto* key : {"j", "j.0", "j.2047"})
    BOOST_TEST(x.stage(key) == "cancelled", key);
  BOOST_TEST(x.acts.ends_with("undo j;"));
}

BOOST_AUTO_TEST_CASE(a_deadline_reaches_the_children) {
  for_seeds([](world& x) {
    BOOST_TEST(x.ask<BeginErrand>("key: 'e' children: 'wait'").value().text() == "receipt");
    x.run_for(2h);
    BOOST_TEST(x.progress("job/e.0").failure
               == "The workflow job/e.0 was cancelled at its deadline.");
    BOOST_TEST(x.acts == "book e.0;release e.0;");
  });
}

BOOST_AUTO_TEST_CASE(a_required_childs_failure_fails_the_parent_and_cancels_the_others) {
  for_seeds([](world& x) {
    x.begin("require", {"wait", "wait"});
    x.run_for(1h);
    x.nudge("fail", "j.1");
    x.run_for(1h);
    BOOST_TEST(x.stage() == "failed");
    BOOST_TEST(x.progress("job/j").failure == "It was told to fail.");
    BOOST_TEST(x.stage("j.0") == "cancelled");
  });
}

BOOST_AUTO_TEST_CASE(a_parent_that_requires_a_cancelled_child_is_cancelled_not_failed) {
  world x;
  x.begin("require", {"wait", "wait"});
  BOOST_TEST(x.cancel("job/j").has_value());
  BOOST_TEST(x.stage() == "cancelled");
  BOOST_TEST(x.progress("job/j").failure == "The workflow job/j was cancelled.");
}

BOOST_AUTO_TEST_CASE(the_loser_of_a_race_goes_on_unless_it_is_cancelled) {
  world x;
  x.begin("race", {"wait", "quick"});
  BOOST_TEST(x.log() == "1;CONFLICT;(quick;);");
  BOOST_TEST(x.stage() == "completed");
  x.begin("race-and-leave", {"wait", "quick"}, "k");
  BOOST_TEST(x.stage("k") == "completed");
  x.run_for(73h);
  BOOST_TEST(x.log("k.0") == "slept;");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_detached_child_outlives_a_cancellation_and_delays_no_restart) {
  world x;
  for (const auto* key : {"cancelled", "patient"})
    x.begin("detach-and-await", {}, key);
  x.begin("detach-and-restart", {}, "restarted");
  BOOST_TEST(x.cancel("job/cancelled").has_value());
  BOOST_TEST(x.stage("cancelled") == "cancelled");
  BOOST_TEST(x.log("restarted") == "quick;");
  x.run_for(73h);
  for (const auto* key : {"cancelled.0", "restarted.0"})
    BOOST_TEST(x.stage(key) == "completed");
  BOOST_TEST(x.log("patient") == "(slept;);");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(only_a_failed_child_can_be_started_again) {
  world x;
  x.begin("twice", {"quick"}, "k");
  BOOST_TEST(x.log("k") == "(quick;);ALREADY_EXISTS;");
  x.begin("twice", {"wait"});
  x.nudge("fail", "j.0");
  x.nudge("better", "j.0");
  BOOST_TEST(x.log() == "FORBIDDEN;(better;);");
  BOOST_TEST(x.acts == "book j.0;release j.0;book j.0;");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_child_can_be_started_again_while_an_effect_that_it_sent_is_pending) {
  world x;
  x.failing = {"sorry"};
  x.begin("twice", {"sorry"});
  x.nudge("", "j.0");
  x.failing.clear();
  x.run_for(5min);
  x.nudge("", "j.0");
  BOOST_TEST(x.log() == "FORBIDDEN;FORBIDDEN;");
  BOOST_TEST(x.acts == "sorry;sorry;");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_compensation_that_has_succeeded_is_not_run_twice) {
  world x;
  x.begin("undo-early", {}, "twice");
  BOOST_TEST(x.acts == "undo a;");
}

BOOST_AUTO_TEST_CASE(a_parent_neither_adopts_nor_cancels_a_stranger) {
  world x;
  x.begin("wait", {}, "stranger");
  x.begin("others");
  BOOST_TEST(x.log() == "ALREADY_EXISTS;INVALID_ARGUMENT;(receipt);");
  BOOST_TEST(x.cancel("job/j").has_value());
  BOOST_TEST(x.stage("stranger") == "running");
  x.begin("others", {}, "k");
  x.nudge("", "k");
  BOOST_TEST(x.progress("job/k").paused.contains("outside.act does not start a workflow"));
}

BOOST_AUTO_TEST_CASE(a_parent_waits_for_a_child_whose_start_was_a_dead_letter) {
  world x;
  x.begin("all", {"throw"});
  is_fixed() = true;
  BOOST_TEST(x.retry(x.dead_letters().at(0)).has_value());
  BOOST_TEST(x.stage() == "running");
  x.nudge("late", "j.0");
  BOOST_TEST(x.log() == "(late;);");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_cancellation_abandons_a_failing_effect_and_then_compensates) {
  for_seeds([](world& x) {
    x.failing = {"book j"};
    x.begin("wait");
    BOOST_TEST(x.cancel("job/j").has_value());
    x.run_for(1h);
    BOOST_TEST(x.stage() == "cancelled");
    x.failing.clear();
    x.run_for(1h);
    BOOST_TEST(x.acts == "release j;");
  });
}

BOOST_AUTO_TEST_CASE(a_cancellation_shows_while_it_waits_for_a_committed_child) {
  world x;
  x.begin("all", {"commit"});
  BOOST_TEST(x.cancel("job/j").has_value());
  x.run_for(9min);
  BOOST_TEST(x.stage() == "cancelling");
  x.run_for(2min);
  BOOST_TEST(x.stage() == "cancelled");
  BOOST_TEST(x.log() == "");
  x.nudge("done", "j.0");
  BOOST_TEST(x.stage("j.0") == "completed");
  BOOST_TEST(x.problems() == "");
}

BOOST_AUTO_TEST_CASE(a_failure_does_not_wait_for_ever_either) {
  world x;
  x.begin("require", {"commit", "unknown"});
  BOOST_TEST(x.stage() == "compensating");
  x.run_for(10min);
  BOOST_TEST(x.stage() == "failed");
}

BOOST_AUTO_TEST_CASE(a_failing_compensation_is_never_abandoned) {
  world x;
  x.failing = {"book j", "release j"};
  x.begin("wait");
  BOOST_TEST(x.cancel("job/j").has_value());
  x.run_for(2h);
  BOOST_TEST(x.stage() == "compensating");
  x.failing.clear();
  x.run_for(2min);
  BOOST_TEST(x.acts == "release j;");
}

BOOST_AUTO_TEST_CASE(a_compensation_that_was_run_or_dismissed_is_not_called_at_the_end) {
  for_seeds([](world& x) {
    x.begin("undo-early");
    x.run_for(1h);
    BOOST_TEST(x.cancel("job/j").has_value());
    x.run_for(1h);
    BOOST_TEST(x.log() == "(undo a);");
    BOOST_TEST(x.acts == "undo a;undo c;");
  });
}

BOOST_AUTO_TEST_CASE(an_early_compensation_is_repeated_if_refused_and_awaited_if_slow) {
  for (const auto is_refused : {true, false}) {
    world x;
    (is_refused ? x.refused : x.failing) = {"undo a"};
    x.begin("undo-early");
    x.refused.clear();
    x.forget_refusals();
    BOOST_TEST(x.cancel("job/j").has_value());
    x.run_for(1h);
    x.failing.clear();
    x.run_for(1h);
    BOOST_TEST(x.acts == (is_refused ? "undo c;undo a;" : "undo a;undo c;"));
    BOOST_TEST(x.stage() == "cancelled");
  }
}

BOOST_AUTO_TEST_CASE(a_compensation_whose_target_has_finished_does_not_pause) {
  for (const auto* target : {"quick", "commit"}) {
    world x;
    x.begin(target, {}, "stranger");
    x.begin("stop-stranger");
    BOOST_TEST(x.cancel("job/j").has_value());
    BOOST_TEST(x.stage() == "cancelled");
    BOOST_TEST(x.problems() == "");
  }
}

BOOST_AUTO_TEST_CASE(ids_differ_within_and_between_workflows_but_not_between_replays) {
  const std::regex uuid{"[0-9a-f]{8}-[0-9a-f]{4}-4[0-9a-f]{3}-[89ab][0-9a-f]{3}-[0-9a-f]{12}"};
  std::set<std::string> ids;
  for (uint64_t seed = 0; seed < 2; ++seed) {
    world x{seed};
    for (const auto* key : {"j", "k"}) {
      x.begin("draw", {}, key);
      x.run_for(1h);
      const auto log = x.log(key);
      BOOST_TEST(log.ends_with("-2 to 3 in 6, mean 0.5;"));
      ids.insert(std::sregex_token_iterator{log.begin(), log.end(), uuid}, {});
    }
    BOOST_TEST(x.problems() == "");
  }
  BOOST_TEST(ids.size() == 8U);
  // Open workflows depend on the values, so no release may change them.
  BOOST_TEST(*ids.begin() == "0e70b897-0248-46bf-bc2a-33ed4445f8a2");
}

} // namespace
