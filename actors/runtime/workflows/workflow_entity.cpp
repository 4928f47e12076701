#include "actors/runtime/workflows/workflow_entity.hpp"

#include "actors/runtime/workflows/decision_builder.hpp"
#include "actors/runtime/workflows/workflow_check.hpp"
#include "actors/runtime/workflows/workflow_events.hpp"
#include "actors/runtime/workflows/workflow_parent.hpp"
#include "actors/runtime/workflows/workflow_rerun.hpp"
#include "actors/runtime/workflows/workflow_run.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/catalogue_check.hpp"
#include "messages/runtime/payload.hpp"
#include "touchline/options.pb.h"
#include "touchline/workflow.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace touchline::actors {

namespace {

/// Calls cannot be abandoned before `upgrade finish`, so their timer starts again for this long.
constexpr int64_t upgrade_wait_ms = 60'000;

WorkflowInput input_of(WorkflowInput::Kind kind, const std::string& step = {}) {
  uint32_t number = 0;
  std::from_chars(step.data(), step.data() + step.size(), number);
  WorkflowInput input;
  input.set_kind(kind);
  input.set_step(number);
  return input;
}

/// See `workflow_run::tag_of`.
uint32_t run_of_tag(std::string_view tag) {
  uint32_t run = 0;
  if (const auto point = tag.find('.'); point != std::string_view::npos)
    std::from_chars(tag.data() + point + 1, tag.data() + tag.size(), run);
  return run;
}

/// The sender of the message that is being decided gets its answer directly, or waits.
void answer_sender(const std::string& command, encoded_decision& out) {
  const auto own = std::ranges::find(out.late_answers, command, &deferred_answer::command);
  out.deferred = own == out.late_answers.end();
  if (out.deferred)
    return;
  out.reply = std::move(own->reply);
  if (own->outcome.code != OK)
    out.refused = std::move(own->outcome);
  out.late_answers.erase(own);
}

class workflow_entity final : public entity {
public:
  explicit workflow_entity(std::shared_ptr<const workflow_definition> definition)
    : definition_{std::move(definition)} {}

  workflow_decision decide(const header& head, uint32_t number,
                           const google::protobuf::Message& body) override {
    begin_decision();
    const auto& info = *catalogue_data::find(number);
    const auto is_start = number == definition_->start;
    const auto is_from_parent = number == number_of<WorkflowCancelChild>;
    const auto is_abandon = number == number_of<WorkflowAbandon>;
    // The call to abandon has already ended, or the key belongs to somebody else's workflow.
    if (is_abandon || (is_from_parent && !is_child_of(state_, head.from)))
      return {};
    if (is_start && state_.stage() != WorkflowTurn::NOT_STARTED && !is_childs_retry(state_, head))
      return refuse(ALREADY_EXISTS,
                    "The workflow " + head.to + " has already been started. Use another key.");
    if (!is_start && state_.stage() == WorkflowTurn::NOT_STARTED)
      return refuse(NOT_FOUND, "There is no workflow " + head.to + '.');
    workflow_decision out;
    if (info.mode == message_mode::read)
      out->reply = state_.status().body();
    else if (number == number_of<WorkflowResume>)
      out = resume(head);
    else if (number == number_of<WorkflowAwait>)
      out = take_await(head, dynamic_cast<const WorkflowAwait&>(body));
    else if (number == number_of<WorkflowRerun>)
      out = rerun(head, dynamic_cast<const WorkflowRerun&>(body));
    else
      out = take_message(head, info, body);
    if (out)
      out->reply_type = info.reply_descriptor;
    return out;
  }

  workflow_decision fire(const header& head, const timer_fired& timer) override {
    begin_decision();
    if (timer.name == deadline_timer)
      return advance(head, input_of(WorkflowInput::DEADLINE));
    if (timer.name == cancel_timer && allows_children_and_reruns(head))
      return advance(head, input_of(WorkflowInput::ABANDON));
    encoded_decision out;
    if (timer.name == cancel_timer)
      out.timers.push_back(
        {cancel_timer, has_ended(state_.stage()) ? 0 : head.time_ms + upgrade_wait_ms});
    else if (timer.name == expiry_timer)
      out.ends_entity = true;
    else
      return advance(head, input_of(WorkflowInput::TIMER, timer.name));
    return out;
  }

  workflow_decision take_reply(const header& head, const call_result& result) override {
    begin_decision();
    // An effect that a failed child has sent can end after the child has been started again.
    if (run_of_tag(result.tag) != state_.run())
      return {};
    auto input = input_of(WorkflowInput::RESULT, result.tag);
    *input.mutable_outcome() = to_outcome(result);
    if (allows_children_and_reruns(head))
      input.set_too_late_for(too_late_for(result.outcome));
    return advance(head, std::move(input));
  }

  std::string replay_problem(const std::string& address) const override {
    workflow_run run{*definition_, address};
    return replay(run);
  }

  bool sleeps_irreversibly(const std::string& address, const std::string& timer) {
    begin_decision();
    const auto step = input_of(WorkflowInput::TIMER, timer).step();
    return step != 0 && restore_run(address).empty() && run_->sleeps_irreversibly(step);
  }

  void apply_decided() override {
    for (auto& event : std::exchange(events_, {}))
      apply_event(state_, std::move(event));
    is_run_ahead_ = false;
  }

  bool apply(std::string_view bytes) override {
    run_.reset();
    WorkflowEvent event;
    if (!event.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
      return false;
    apply_event(state_, std::move(event));
    return true;
  }

  int64_t deadline_ms() const override { return 0; }
  const google::protobuf::Message& state_message() const override { return state_; }
  std::string save() const override { return state_.SerializeAsString(); }

  std::unique_ptr<google::protobuf::Message> event_message(std::string_view bytes) const override {
    auto event = std::make_unique<WorkflowEvent>();
    return event->ParseFromArray(bytes.data(), static_cast<int>(bytes.size())) ? std::move(event)
                                                                               : nullptr;
  }

  bool load(std::string_view bytes) override {
    run_.reset();
    return state_.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
  }

private:
  /// The execution is a cache. It is of no use after a decision that was not applied.
  void begin_decision() {
    events_.clear();
    if (std::exchange(is_run_ahead_, false))
      run_.reset();
  }

  std::string replay(workflow_run& run) const {
    for (const auto& turn : state_.journal())
      if (auto problem = run.replay(turn); !problem.empty())
        return problem;
    return {};
  }

  /// Returns why the journal cannot be replayed; empty if `run_` is ready.
  std::string restore_run(const std::string& address) {
    if (run_)
      return {};
    run_ = std::make_unique<workflow_run>(*definition_, address);
    auto problem = replay(*run_);
    if (!problem.empty())
      run_.reset();
    return problem;
  }

  static tl::unexpected<refusal> is_paused(const header& head, const std::string& why) {
    return refuse(CONFLICT, fmt::format("The workflow {} is paused. {}", head.to, why));
  }

  /// Keeps senders from filling the state. A cancellation still has room after a flood of signals.
  std::optional<refusal> check_room(const header& head, bool is_cancellation) {
    restore_run(head.to);
    if (is_cancellation && run_ && run_->is_committed())
      return too_late_to_cancel(head.to);
    const auto count
      = static_cast<size_t>(state_.queue_size()) + (run_ ? run_->waiting_requests() : 0);
    auto bytes = run_ ? run_->waiting_bytes() : 0;
    for (const auto& input : state_.queue())
      bytes += input.message().body().size();
    if (is_cancellation ? count < 2 * max_waiting_signals
                        : count < max_waiting_signals && bytes < max_waiting_signal_bytes)
      return std::nullopt;
    return refusal{OVERLOADED,
                   "Too many signals are waiting for the workflow " + head.to + ". Retry later."};
  }

  workflow_decision take_message(const header& head, const message_info& info,
                                 const google::protobuf::Message& body) {
    const auto has_caller = head.call != 0 || (head.from_outside() && head.dead_letter.empty());
    const auto is_start = info.number == definition_->start;
    // An entity's signal often crosses the workflow's timeout, which is no case for an operator.
    if (!is_start && (has_ended(state_.stage()) || state_.stage() == WorkflowTurn::COMPENSATING))
      return has_caller ? tl::unexpected{workflow_has_ended(head.to)} : workflow_decision{};
    const auto is_operators = info.number == number_of<WorkflowCancel>;
    const auto is_parents = info.number == number_of<WorkflowCancelChild>;
    const auto is_cancellation
      = is_operators || is_parents || info.number == definition_->options.cancelled_by;
    auto input = input_of(WorkflowInput::SIGNAL);
    if (is_start)
      input.set_kind(WorkflowInput::START);
    else if (is_parents && dynamic_cast<const WorkflowCancelChild&>(body).at_deadline())
      input.set_kind(WorkflowInput::DEADLINE);
    else if (is_cancellation)
      input.set_kind(WorkflowInput::CANCEL);
    if (auto why = is_start ? std::nullopt : check_room(head, is_cancellation))
      return has_caller || !is_cancellation ? tl::unexpected{std::move(*why)} : workflow_decision{};
    input.mutable_message()->set_number(info.number);
    if (!is_cancellation)
      input.mutable_message()->set_body(stable_bytes(body));
    input.set_account(head.by.account);
    // An operator's cancellation is answered once it is stored, because open calls can take days.
    const auto waits = has_caller && !is_operators && info.mode == message_mode::synchronous;
    if (waits)
      input.set_command(head.id);
    auto out = is_start && has_ended(state_.stage())
                 ? run_again(head, plan_fresh_run(std::move(input), state_.run() + 1), true)
                 : advance(head, std::move(input));
    if (out && is_operators && !events_.front().has_turn())
      return is_paused(head, events_.front().paused());
    if (out && waits)
      answer_sender(head.id, *out);
    return out;
  }

  workflow_decision resume(const header& head) {
    if (state_.paused().empty())
      return {};
    if (head.from == head.to)
      return is_paused(head, state_.paused());
    const auto repeats_compensations = state_.queue().empty();
    auto out = advance(head, repeats_compensations ? std::optional{input_of(WorkflowInput::RETRY)}
                                                   : std::nullopt);
    if (out && !events_.front().has_turn())
      return is_paused(head, events_.front().paused());
    return out;
  }

  workflow_decision take_await(const header& head, const WorkflowAwait& message) {
    encoded_decision out;
    auto event = adopt(state_, head, message, out.late_answers);
    if (!event)
      return tl::unexpected{std::move(event.error())};
    events_.push_back(std::move(*event));
    answer_parent(*definition_, state_, events_, out.late_answers);
    out.events.push_back(events_.back().SerializeAsString());
    answer_sender(head.id, out);
    return out;
  }

  workflow_decision rerun(const header& head, const WorkflowRerun& message) {
    if (auto why = check_rerun(state_, head.to))
      return tl::unexpected{std::move(*why)};
    auto plan = plan_rerun(*definition_, head.to, message, state_.run() + 1);
    return plan ? run_again(head, std::move(*plan), false) : cannot_rerun(head.to, plan.error());
  }

  workflow_decision run_again(const header& head, rerun_plan plan, bool is_started_by_parent) {
    is_run_ahead_ = true;
    return decision_builder{*definition_, state_, head, run_, events_}.run_again(
      std::move(plan), is_started_by_parent);
  }

  workflow_decision advance(const header& head, std::optional<WorkflowInput> input) {
    auto problem = restore_run(head.to);
    is_run_ahead_ = true;
    return decision_builder{*definition_, state_, head, run_, events_}.advance(std::move(problem),
                                                                               std::move(input));
  }

  std::shared_ptr<const workflow_definition> definition_;
  WorkflowState state_;
  /// Of the last decision.
  std::vector<WorkflowEvent> events_;
  std::unique_ptr<workflow_run> run_;
  /// `run_` has taken inputs that the state does not have.
  bool is_run_ahead_ = false;
};

} // namespace

bool is_irreversible_sleep(entity& workflow, const std::string& address, const std::string& timer) {
  auto* own = dynamic_cast<workflow_entity*>(&workflow);
  return own && own->sleeps_irreversibly(address, timer);
}

entity_kind kind_of_workflow(workflow_definition definition) {
  if (const auto& entry = definition.start_type->options().GetExtension(catalogue);
      definition.kind.empty() && !entry.receiver().empty())
    definition.kind = receiver_kind(entry.receiver(0));
  const auto shared = std::make_shared<const workflow_definition>(std::move(definition));
  entity_kind kind;
  kind.name = shared->kind;
  kind.handles = {shared->start,
                  number_of<WorkflowCancel>,
                  number_of<WorkflowResume>,
                  number_of<WorkflowRerun>,
                  number_of<WorkflowAwait>,
                  number_of<WorkflowCancelChild>,
                  number_of<WorkflowAbandon>};
  if (shared->options.cancelled_by != 0)
    kind.handles.push_back(shared->options.cancelled_by);
  kind.create = [shared] { return std::make_unique<workflow_entity>(shared); };
  kind.has_timers = true;
  // The state does not depend on the application's code. Raise this when `apply_event` gives
  // another state for the same events.
  kind.state_revision = 1;
  kind.workflow = shared;
  return kind;
}

} // namespace touchline::actors
