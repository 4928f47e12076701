#include "actors/runtime/workflows/workflow_entity.hpp"

#include "actors/runtime/time/timer_table.hpp"
#include "actors/runtime/workflows/workflow_run.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"
#include "touchline/workflow.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <deque>
#include <iterator>

namespace touchline::actors {

namespace {

constexpr const char* deadline_timer = "deadline";
constexpr const char* expiry_timer = "expiry";

/// Restarts in a row without a wait. More would never end.
constexpr int max_immediate_restarts = 100;

using workflow_decision = tl::expected<encoded_decision, refusal>;

bool has_ended(WorkflowTurn::Stage stage) {
  return stage == WorkflowTurn::COMPLETED || stage == WorkflowTurn::FAILED
         || stage == WorkflowTurn::CANCELLED;
}

WorkflowInput input_of(WorkflowInput::Kind kind, const std::string& step = {}) {
  uint32_t number = 0;
  std::from_chars(step.data(), step.data() + step.size(), number);
  WorkflowInput input;
  input.set_kind(kind);
  input.set_step(number);
  return input;
}

void apply_event(WorkflowState& state, WorkflowEvent event) {
  auto& queue = *state.mutable_queue();
  if (event.was_queued() && !queue.empty())
    queue.DeleteSubrange(0, 1);
  if (event.is_queued_first())
    queue.Swap(event.mutable_queued());
  queue.MergeFrom(event.queued());
  state.set_paused(event.paused());
  if (!event.failure().empty())
    state.set_failure(event.failure());
  if (event.has_status())
    state.mutable_status()->Swap(event.mutable_status());
  if (!event.has_turn())
    return;
  state.set_stage(event.turn().stage());
  state.set_open_calls(event.turn().open_calls());
  if (has_ended(state.stage()) || state.stage() == WorkflowTurn::RESTARTED)
    state.mutable_journal()->DeleteSubrange(0, state.journal_size());
  else
    state.add_journal()->Swap(event.mutable_turn());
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
    if (is_start && state_.stage() != WorkflowTurn::NOT_STARTED)
      return refuse(ALREADY_EXISTS,
                    "The workflow " + head.to + " has already been started. Use another key.");
    if (!is_start && state_.stage() == WorkflowTurn::NOT_STARTED)
      return refuse(NOT_FOUND, "There is no workflow " + head.to + '.');
    workflow_decision out;
    if (info.mode == message_mode::read)
      out->reply = state_.status().body();
    else
      out = number == number_of<WorkflowResume> ? resume(head) : take_message(head, info, body);
    if (out)
      out->reply_type = info.reply_descriptor;
    return out;
  }

  workflow_decision fire(const header& head, const timer_fired& timer) override {
    begin_decision();
    if (timer.name != expiry_timer)
      return advance(head, input_of(timer.name == deadline_timer ? WorkflowInput::DEADLINE
                                                                 : WorkflowInput::TIMER,
                                    timer.name));
    encoded_decision out;
    out.ends_entity = true;
    return out;
  }

  workflow_decision take_reply(const header& head, const call_result& result) override {
    begin_decision();
    auto input = input_of(WorkflowInput::RESULT, result.tag);
    *input.mutable_outcome() = to_outcome(result);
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
  /// A decision in the making, with the state as its events leave it.
  struct progress {
    WorkflowTurn::Stage stage;
    uint32_t open_calls;
    std::string status;
    /// Recorded inputs that go first.
    std::deque<WorkflowInput> queue;
    int restarts = 0;
    encoded_decision out = {};
  };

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
    // An entity's signal often crosses the workflow's timeout, which is no case for an operator.
    if (has_ended(state_.stage()) || state_.stage() == WorkflowTurn::COMPENSATING)
      return has_caller ? tl::unexpected{workflow_has_ended(head.to)} : workflow_decision{};
    auto input = input_of(WorkflowInput::SIGNAL);
    if (info.number == definition_->start)
      input.set_kind(WorkflowInput::START);
    else if (info.number
               == number_of<WorkflowCancel> || info.number == definition_->options.cancelled_by)
      input.set_kind(WorkflowInput::CANCEL);
    const auto is_operators = info.number == number_of<WorkflowCancel>;
    const auto is_cancellation = input.kind() == WorkflowInput::CANCEL;
    if (auto why = check_room(head, is_cancellation))
      return has_caller || !is_cancellation ? tl::unexpected{std::move(*why)} : workflow_decision{};
    input.mutable_message()->set_number(info.number);
    if (!is_cancellation)
      input.mutable_message()->set_body(stable_bytes(body));
    input.set_account(head.by.account);
    // An operator's cancellation is answered once it is stored, because open calls can take days.
    const auto waits = has_caller && !is_operators && info.mode == message_mode::synchronous;
    if (waits)
      input.set_command(head.id);
    auto out = advance(head, std::move(input));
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

  /// Runs a turn for each queued input and the new one, or queues them if the workflow is paused.
  workflow_decision advance(const header& head, std::optional<WorkflowInput> input) {
    progress now{state_.stage(),
                 state_.open_calls(),
                 state_.status().body(),
                 {state_.queue().begin(), state_.queue().end()}};
    auto problem = restore_run(head.to);
    is_run_ahead_ = true;
    while (problem.empty() && !now.queue.empty())
      problem = run_turn(head, now.queue.front(), true, now);
    if (problem.empty() && input) {
      problem = run_turn(head, *input, false, now);
      if (problem.empty())
        input.reset();
    }
    // A restart has queued its start.
    while (problem.empty() && !now.queue.empty())
      problem = run_turn(head, now.queue.front(), true, now);
    if (state_.stage() == WorkflowTurn::NOT_STARTED)
      if (auto why = refusal_of_start(head, problem))
        return tl::unexpected{std::move(*why)};
    if (!problem.empty()) {
      auto& event = events_.emplace_back();
      event.set_paused(storable_text(problem));
      if (input)
        *event.add_queued() = std::move(*input);
    }
    if (!problem.empty() || has_ended(now.stage))
      run_.reset();
    finish_decision(head, now);
    return std::move(now.out);
  }

  std::optional<refusal> refusal_of_start(const header& head, const std::string& problem) const {
    if (events_.empty())
      return refusal{HANDLER_FAILED,
                     storable_text("The workflow " + head.to + " cannot start. " + problem)};
    const auto& first = events_.front().turn();
    return first.stage() == WorkflowTurn::FAILED && first.steps().empty() ? run_->failure()
                                                                          : std::nullopt;
  }

  /// Returns why the turn could not be taken; empty if its event has been added.
  std::string run_turn(const header& head, WorkflowInput input, bool is_queued, progress& now) {
    input.set_time_ms(head.time_ms);
    now.restarts = input.kind() == WorkflowInput::START ? now.restarts + 1 : 0;
    if (now.restarts > max_immediate_restarts)
      return "It restarts again and again without waiting for anything.";
    if (now.stage == WorkflowTurn::RESTARTED)
      run_ = std::make_unique<workflow_run>(*definition_, head.to);
    const auto is_over = has_ended(now.stage);
    auto taken = is_over ? turn_after_end(head, input, now) : run_->take(input, head.revision);
    if (!taken)
      return std::move(taken.error());
    auto& event = events_.emplace_back();
    event.set_was_queued(is_queued);
    if (is_queued)
      now.queue.pop_front();
    if (!is_over)
      note_run(*taken, event, now);
    now.stage = taken->turn.stage();
    now.open_calls = taken->turn.open_calls();
    *event.mutable_turn() = std::move(taken->turn);
    std::ranges::move(taken->messages, std::back_inserter(now.out.messages));
    std::ranges::move(taken->timers, std::back_inserter(now.out.timers));
    std::ranges::move(taken->answers, std::back_inserter(now.out.late_answers));
    return {};
  }

  static tl::expected<turn_output, std::string> turn_after_end(const header& head,
                                                               const WorkflowInput& input,
                                                               const progress& now) {
    turn_output out;
    *out.turn.mutable_input() = input;
    out.turn.set_stage(now.stage);
    const auto ends_call = input.kind() == WorkflowInput::RESULT && now.open_calls > 0;
    out.turn.set_open_calls(now.open_calls - (ends_call ? 1 : 0));
    if (!input.command().empty())
      out.answers.push_back({input.command(), workflow_has_ended(head.to), {}});
    return out;
  }

  void note_run(turn_output& taken, WorkflowEvent& event, progress& now) const {
    const auto status = [&] { return reply_payload(status_message_of(*definition_), now.status); };
    if (auto bytes = stable_bytes(run_->status()); bytes != now.status) {
      now.status = std::move(bytes);
      *event.mutable_status() = status();
    }
    event.set_paused(storable_text(run_->refused_compensation()));
    if (const auto& failure = run_->failure(); failure && now.stage != WorkflowTurn::COMPENSATING)
      event.set_failure(failure->text.text());
    if (taken.carried.empty())
      return;
    *taken.carried.front().mutable_status() = status();
    event.set_is_queued_first(true);
    event.mutable_queued()->Add(taken.carried.begin(), taken.carried.end());
    now.queue.insert(now.queue.begin(), taken.carried.begin(), taken.carried.end());
  }

  void finish_decision(const header& head, progress& now) const {
    auto& out = now.out;
    const auto is_new = state_.stage() == WorkflowTurn::NOT_STARTED;
    if (const auto delay_ms = finite_delay_ms(definition_->options.deadline);
        delay_ms && is_new != has_ended(now.stage))
      out.timers.push_back({deadline_timer, is_new ? head.time_ms + *delay_ms : 0});
    if (const auto delay_ms = finite_delay_ms(definition_->options.expire_after);
        delay_ms && has_ended(now.stage) && now.open_calls == 0)
      out.timers.push_back({expiry_timer, head.time_ms + *delay_ms, true});
    // Each new reason for a pause becomes one dead letter.
    if (!events_.back().paused().empty()
        && (state_.paused().empty() || events_.front().was_queued()))
      out.messages.push_back({number_of<WorkflowResume>, std::make_shared<const WorkflowResume>(
                                                           addressed_to<WorkflowResume>(head.to))});
    for (const auto& event : events_)
      out.events.push_back(event.SerializeAsString());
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
  const auto shared = std::make_shared<const workflow_definition>(std::move(definition));
  entity_kind kind;
  kind.name = shared->kind;
  kind.handles = {shared->start, number_of<WorkflowCancel>, number_of<WorkflowResume>};
  if (shared->options.cancelled_by != 0)
    kind.handles.push_back(shared->options.cancelled_by);
  kind.create = [shared] { return std::make_unique<workflow_entity>(shared); };
  kind.has_timers = true;
  // The state does not depend on the application's code. Raise this when `apply_event` changes.
  kind.state_revision = 1;
  kind.workflow = shared;
  return kind;
}

} // namespace touchline::actors
