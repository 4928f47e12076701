#include "actors/runtime/workflows/decision_builder.hpp"

#include "actors/runtime/time/timer_table.hpp"
#include "actors/runtime/workflows/workflow_check.hpp"
#include "actors/runtime/workflows/workflow_events.hpp"
#include "actors/runtime/workflows/workflow_parent.hpp"
#include "messages/runtime/payload.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace touchline::actors {

namespace {

/// A workflow that ends in its first turn is kept this long, so that its parent can ask for its
/// result.
constexpr int64_t shortest_child_expiry_ms = 60'000;

/// Restarts in a row without a wait. More would never end.
constexpr int max_immediate_restarts = 100;

} // namespace

decision_builder::decision_builder(const workflow_definition& definition,
                                   const WorkflowState& state, const header& head,
                                   std::unique_ptr<workflow_run>& run,
                                   std::vector<WorkflowEvent>& events)
  : definition_{definition},
    state_{state},
    head_{head},
    run_{run},
    events_{events},
    stage_{state.stage()},
    open_calls_{state.open_calls()},
    status_{state.status().body()},
    queue_{state.queue().begin(), state.queue().end()},
    is_new_{state.stage() == WorkflowTurn::NOT_STARTED},
    has_cancel_timer_{state.has_cancel_timer()} {}

workflow_decision decision_builder::run_again(rerun_plan plan, bool is_started_by_parent) {
  stage_ = WorkflowTurn::RUNNING;
  is_new_ = true;
  run_ = plan.run ? std::move(plan.run) : std::make_unique<workflow_run>(definition_, head_.to);
  out_.timers.push_back({expiry_timer, 0});
  if (const auto problem = run_turn(std::move(plan.input), false); !problem.empty())
    return cannot_rerun(head_.to, problem);
  auto& first = events_.front();
  *first.mutable_rewind() = std::move(plan.rewind);
  if (is_started_by_parent)
    note_parent(definition_, head_, first);
  first.mutable_queued()->Add(plan.inputs.begin(), plan.inputs.end());
  queue_.append_range(plan.inputs);
  const auto problem = run_queue();
  return finish(problem, std::nullopt);
}

std::string decision_builder::run_queue() {
  std::string problem;
  while (problem.empty() && !queue_.empty())
    problem = run_turn(queue_.front(), true);
  return problem;
}

workflow_decision decision_builder::advance(std::string problem,
                                            std::optional<WorkflowInput> input) {
  if (problem.empty())
    problem = run_queue();
  if (problem.empty() && input) {
    problem = run_turn(*input, false);
    if (problem.empty())
      input.reset();
  }
  // A restart has queued its start.
  if (problem.empty())
    problem = run_queue();
  if (is_new_) {
    if (auto why = refusal_of_start(problem))
      return tl::unexpected{std::move(*why)};
    note_parent(definition_, head_, events_.front());
  }
  return finish(problem, std::move(input));
}

std::optional<refusal> decision_builder::refusal_of_start(const std::string& problem) const {
  if (events_.empty())
    return refusal{HANDLER_FAILED,
                   storable_text("The workflow " + head_.to + " cannot start. " + problem)};
  const auto& first = events_.front().turn();
  return first.stage() == WorkflowTurn::FAILED && first.steps().empty() ? run_->failure()
                                                                        : std::nullopt;
}

std::string decision_builder::run_turn(WorkflowInput input, bool is_queued) {
  input.set_time_ms(head_.time_ms);
  restarts_ = input.kind() == WorkflowInput::START ? restarts_ + 1 : 0;
  if (restarts_ > max_immediate_restarts)
    return "It restarts again and again without waiting for anything.";
  if (stage_ == WorkflowTurn::RESTARTED)
    run_ = std::make_unique<workflow_run>(definition_, head_.to);
  const auto is_over = has_ended(stage_);
  auto taken = is_over ? turn_after_end(input) : run_->take(input, head_.revision);
  if (!taken)
    return std::move(taken.error());
  auto& event = events_.emplace_back();
  event.set_was_queued(is_queued);
  if (is_queued)
    queue_.pop_front();
  if (!is_over)
    note_run(*taken, event);
  stage_ = taken->turn.stage();
  open_calls_ = taken->turn.open_calls();
  *event.mutable_turn() = std::move(taken->turn);
  std::ranges::move(taken->messages, std::back_inserter(out_.messages));
  std::ranges::move(taken->timers, std::back_inserter(out_.timers));
  std::ranges::move(taken->answers, std::back_inserter(out_.late_answers));
  return {};
}

tl::expected<turn_output, std::string> decision_builder::turn_after_end(
  const WorkflowInput& input) const {
  turn_output out;
  *out.turn.mutable_input() = input;
  out.turn.set_stage(stage_);
  const auto ends_call = input.kind() == WorkflowInput::RESULT && open_calls_ > 0;
  out.turn.set_open_calls(open_calls_ - (ends_call ? 1 : 0));
  if (!input.command().empty())
    out.answers.push_back({input.command(), workflow_has_ended(head_.to), {}});
  return out;
}

void decision_builder::note_run(turn_output& taken, WorkflowEvent& event) {
  const auto status = [&] { return reply_payload(status_message_of(definition_), status_); };
  if (auto bytes = stable_bytes(run_->status()); bytes != status_) {
    status_ = std::move(bytes);
    *event.mutable_status() = status();
  }
  event.set_paused(storable_text(run_->refused_compensation()));
  const auto is_current = allows_children_and_reruns(head_);
  event.set_is_cancelling(is_current && run_->is_cancelling());
  set_cancel_timer();
  event.set_has_cancel_timer(is_current && has_cancel_timer_);
  event.set_ended_ms(is_current && has_failed(taken.turn.stage()) ? head_.time_ms : 0);
  for (auto& step : *taken.turn.mutable_steps())
    step.set_is_compensation(is_current && step.is_compensation());
  if (const auto& failure = run_->failure(); failure && stage_ != WorkflowTurn::COMPENSATING) {
    event.set_failure(failure->text.text());
    event.set_failure_code(is_current ? static_cast<uint32_t>(failure->code) : 0);
  }
  if (taken.carried.empty())
    return;
  *taken.carried.front().mutable_status() = status();
  event.set_is_queued_first(true);
  event.mutable_queued()->Add(taken.carried.begin(), taken.carried.end());
  queue_.insert(queue_.begin(), taken.carried.begin(), taken.carried.end());
}

void decision_builder::set_timers() {
  auto& timers = out_.timers;
  const auto is_over = has_ended(stage_);
  if (const auto delay_ms = finite_delay_ms(definition_.options.deadline);
      delay_ms && is_new_ != is_over)
    timers.push_back({deadline_timer, is_new_ ? head_.time_ms + *delay_ms : 0});
  if (const auto delay_ms = finite_delay_ms(definition_.options.expire_after);
      delay_ms && is_over && open_calls_ == 0) {
    const auto shortest_ms = events_.front().has_parent() ? shortest_child_expiry_ms : 0;
    timers.push_back({expiry_timer, head_.time_ms + std::max(*delay_ms, shortest_ms), true});
  }
}

void decision_builder::set_cancel_timer() {
  const auto delay_ms = cancel_timeout_ms(definition_);
  const auto is_needed = delay_ms && run_->can_abandon();
  if (is_needed != std::exchange(has_cancel_timer_, is_needed))
    out_.timers.push_back({cancel_timer, is_needed ? head_.time_ms + *delay_ms : 0});
}

encoded_decision decision_builder::finish(const std::string& problem,
                                          std::optional<WorkflowInput> input) {
  if (!problem.empty()) {
    auto& event = events_.emplace_back();
    event.set_paused(storable_text(problem));
    if (input)
      *event.add_queued() = std::move(*input);
  }
  if (!problem.empty() || has_ended(stage_))
    run_.reset();
  set_timers();
  answer_parent(definition_, state_, events_, out_.late_answers);
  // Each new reason for a pause becomes one dead letter.
  if (!events_.back().paused().empty() && (state_.paused().empty() || events_.front().was_queued()))
    out_.messages.push_back({number_of<WorkflowResume>, std::make_shared<const WorkflowResume>(
                                                          addressed_to<WorkflowResume>(head_.to))});
  for (const auto& event : events_)
    out_.events.push_back(event.SerializeAsString());
  return std::move(out_);
}

} // namespace touchline::actors
