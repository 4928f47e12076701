#include "actors/league/decisions/decision_workflow.hpp"

#include "actors/league/decisions/step_calls.hpp"

#include <algorithm>
#include <vector>

namespace touchline::actors {

namespace {

void note_rejection(const refusal& why, DecisionOutcome& outcome) {
  outcome.set_code(why.code);
  outcome.set_problem(why.text.text());
  outcome.set_phrase(why.text.json());
}

/// Asks the seasons first, so that most rejections come before any change and any email.
task<std::optional<refusal>> try_season_steps(decision_run& w, TeamDecisionRun run) {
  const auto terms = terms_of_run(run);
  for (const auto& step : run.steps()) {
    // The later steps apply to the seasons as this one leaves them.
    if (step.has_rollover())
      break;
    auto why = co_await try_decision_step(w, terms, step);
    if (why)
      co_return why;
  }
  co_return std::nullopt;
}

/// Compensations would do this too, but a rejected one pauses the workflow, and an undo needs the
/// replies.
task<> take_steps_back(decision_run& w, step_terms terms) {
  auto& outcome = w.status();
  const auto inverse = outcome.inverse();
  outcome.clear_inverse();
  terms.confirm = true;
  for (const auto& step : inverse) {
    const auto repeat = co_await run_decision_step(w, terms, step);
    if (!repeat)
      *outcome.add_inverse() = step;
    else if (has_step_change(*repeat))
      *outcome.add_repeat() = *repeat;
  }
  std::ranges::reverse(*outcome.mutable_repeat());
}

} // namespace

task<> run_team_decision(decision_run& w, TeamDecisionRun run) {
  // A cancellation would leave it half done.
  w.commit();
  auto& outcome = w.status();
  auto why = co_await try_season_steps(w, run);
  const auto terms = terms_of_run(run);
  for (int i = 0; !why && i < run.steps_size(); ++i) {
    const auto inverse = co_await run_decision_step(w, terms, run.steps(i));
    if (!inverse) {
      why = inverse.error();
      break;
    }
    outcome.set_done(outcome.done() + 1);
    if (has_step_change(*inverse))
      *outcome.add_inverse() = *inverse;
  }
  std::ranges::reverse(*outcome.mutable_inverse());
  if (why) {
    note_rejection(*why, outcome);
    co_await take_steps_back(w, terms);
  }
}

} // namespace touchline::actors
