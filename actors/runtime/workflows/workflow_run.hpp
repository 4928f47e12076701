// One execution of a workflow's function. It is a function of its inputs, so feeding it a journal
// again brings it back to where it was.
#pragma once

#include "messages/runtime/workflows.hpp"
#include "touchline/detail/workflow_context.hpp"

#include <deque>
#include <list>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace touchline::actors {

/// What one input has led to. A timer's name is the number of its step, and a call's tag begins
/// with that number.
struct turn_output {
  WorkflowTurn turn;
  std::vector<outgoing_message> messages = {};
  std::vector<timer_change> timers = {};
  std::vector<deferred_answer> answers = {};
  /// After a restart: the first inputs of the next execution.
  std::vector<WorkflowInput> carried = {};
};

/// The refusal of a message that comes too late.
refusal workflow_has_ended(const std::string& address);

/// The refusal of a cancellation after `commit`.
refusal too_late_to_cancel(const std::string& address);

/// The address in one of the two refusals above; empty for any other.
std::string too_late_for(const refusal& why);

/// Nothing if the workflow waits for its open calls for ever.
std::optional<int64_t> cancel_timeout_ms(const workflow_definition& definition);

/// How a run that has replayed the beginning of an earlier one goes on from there.
struct rerun_point {
  /// Steps before this one are not taken again. Their results follow as inputs.
  uint32_t first_step = 0;
  /// The earlier turn that the next one replaces.
  WorkflowTurn replaced = {};
  /// The earlier steps whose timers have fired.
  std::set<uint32_t> fired = {};
};

class workflow_run final : public workflow_context {
public:
  workflow_run(const workflow_definition& definition, std::string address);
  workflow_run(const workflow_run&) = delete;
  workflow_run& operator=(const workflow_run&) = delete;
  ~workflow_run() override;

  /// Runs until the workflow waits again. `revision` is the cluster's. After an error, which is a
  /// sentence, this execution cannot be used any more.
  tl::expected<turn_output, std::string> take(const WorkflowInput& input, uint32_t revision);

  /// Repeats a turn. Returns how it differs from its record; empty if it does not.
  std::string replay(const WorkflowTurn& recorded);

  /// Applies to the next turn.
  void prepare_rerun(rerun_point from);

  const std::optional<refusal>& failure() const noexcept { return failure_; }
  /// Why compensations wait for an operator; empty if none do.
  std::string refused_compensation() const;
  size_t waiting_requests() const noexcept { return signals_.size() + cancellations_.size(); }
  size_t waiting_bytes() const noexcept { return signal_bytes_; }
  bool is_committed() const noexcept { return is_committed_; }
  /// Whether a cancellation waits for open calls.
  bool is_cancelling() const noexcept { return cancellation_ && stage_ == WorkflowTurn::RUNNING; }
  /// Whether a cancellation or a failure waits for a call that the `cancel_timeout` would abandon.
  bool can_abandon() const;
  bool sleeps_irreversibly(uint32_t step) const {
    const auto at = timers_.find(step);
    return at != timers_.end() && at->second.is_irreversible;
  }

  void suspend(std::coroutine_handle<> coroutine, std::shared_ptr<pollable> until) override;
  void note_exception() override;
  bool may_return() const override { return !failure_ || is_winding_down_; }
  step_result call(outgoing_message message,
                   std::optional<std::chrono::milliseconds> timeout) override;
  void send(outgoing_message message) override;
  step_result wait(uint32_t signal, std::chrono::milliseconds timeout) override;
  step_result wait_irreversibly(std::chrono::milliseconds time) override;
  std::optional<workflow_request> take_signal(uint32_t number) override;
  void answer(size_t request, refusal outcome, const google::protobuf::Message* reply) override;
  started_child start_child(outgoing_message start, bool is_detached) override;
  void cancel_child(size_t number) override;
  size_t compensate(outgoing_message message) override;
  step_result run_compensation(size_t number, outgoing_message message) override;
  void dismiss_compensation(size_t number) override;
  void on_failure(std::function<void(const refusal&)> update) override;
  void commit() override;
  void fail(refusal why) override;
  void restart(outgoing_message start) override;
  bool since(uint32_t revision) override;
  uint64_t random_bits() override;
  google::protobuf::Message& status() override { return *status_; }
  std::string key() const override { return address_.substr(definition_.kind.size() + 1); }
  const std::string& account() const override { return account_; }
  int64_t now_ms() const override { return now_ms_; }

private:
  struct suspended {
    std::coroutine_handle<> coroutine;
    std::shared_ptr<pollable> until;
  };

  struct planned_call {
    outgoing_message message;
    std::optional<std::chrono::milliseconds> timeout;
    /// Null for an effect that is only sent.
    step_result result;
    /// For a compensation that is repeated: the step of its first call, whose key it keeps.
    uint32_t first_step = 0;
    /// The number of the compensation that it is, or of the child that it starts or awaits.
    size_t compensation = 0;
    size_t child = 0;
  };

  struct open_call {
    uint32_t message = 0;
    std::string to;
    std::string tag;
    step_result result;
    size_t compensation = 0;
    size_t child = 0;
    /// Compensations wait for it.
    bool is_awaited = false;
    bool is_abandoned = false;

    /// A compensation that runs early would only have to be called again.
    bool can_be_abandoned() const { return is_awaited && !is_abandoned && compensation == 0; }
  };

  /// A child whose result has not arrived.
  struct open_child {
    bool is_detached = false;
    step_result result;
    /// The results of the call of its start, and of entity.await.
    step_result start;
    step_result end = {};
    /// Empty until it has been started, and if its key is not valid.
    std::string address = {};
    bool is_cancelled = false;
    bool has_asked_again = false;
  };

  struct step_timer {
    std::weak_ptr<step_result::element_type> result;
    int64_t due_ms = 0;
    bool is_started = false;
    bool is_irreversible = false;
  };

  /// A message whose sender waits.
  struct open_request {
    std::string command;
    uint32_t number = 0;
  };

  void run_turn(const WorkflowInput& input);
  void accept(const WorkflowInput& input);
  size_t add_request(const WorkflowInput& input);
  void cancel(const WorkflowInput& input);
  bool is_running() const;
  void resume_coroutines();
  uint32_t add_step(WorkflowStep::Kind kind, uint32_t number,
                    const google::protobuf::Message* body);
  step_result plan_call(planned_call planned);
  void make_call(planned_call planned);
  void send_step(outgoing_message message);
  void end_call(const WorkflowInput& result);
  void abandon(open_call& call);
  void update_timers();

  bool keeps_earlier_step(uint32_t step) const { return rerun_ && step < rerun_->first_step; }
  std::string tag_of(uint32_t step, uint32_t first_step) const;

  void await_child(size_t number);
  void send_cancellation(const open_child& child);
  void update_child(size_t number, bool is_start);
  /// Returns whether there are any that are not detached.
  bool cancel_children();
  void abandon_detached_children();

  void abandon_calls();
  void settle();
  void answer_with_status(size_t request);
  void complete();
  void begin_compensation(const refusal& why);
  /// Null if it has been called, dismissed or dropped.
  planned_call* find_compensation(size_t number);
  void end_compensation(const open_call& call, const WorkflowInput& result);
  void wind_down();
  void continue_compensation();

  const workflow_definition& definition_;
  std::string address_;
  std::string account_;
  std::unique_ptr<google::protobuf::Message> status_;
  started_workflow function_;
  WorkflowTurn::Stage stage_ = WorkflowTurn::NOT_STARTED;
  /// Every coroutine that has not returned. They are resumed in this order.
  std::list<suspended> suspended_;

  turn_output out_;
  /// Null unless the turn is a replay.
  const WorkflowTurn* recorded_ = nullptr;
  uint32_t revision_ = 0;
  int64_t now_ms_ = 0;
  std::string error_;
  /// See WorkflowRun.
  uint32_t run_ = 0;
  uint32_t keys_run_ = 0;
  std::map<uint32_t, uint32_t> renewed_keys_;
  std::optional<rerun_point> rerun_;

  /// Steps are numbered through restarts.
  uint32_t steps_before_restart_ = 0;
  uint32_t steps_ = 0;
  size_t journal_bytes_ = 0;
  std::map<uint32_t, bool> revisions_;
  std::map<uint32_t, open_call> calls_;
  size_t awaited_calls_ = 0;
  std::map<uint32_t, step_timer> timers_;
  /// Random numbers since the last step.
  uint64_t draws_ = 0;
  std::map<size_t, open_child> children_;
  size_t last_child_ = 0;

  size_t next_request_ = 0;
  std::map<size_t, open_request> requests_;
  /// By request.
  std::map<size_t, WorkflowInput> signals_;
  size_t signal_bytes_ = 0;
  std::vector<size_t> cancellations_;

  /// A cancellation waits for the open calls, whose results may need compensating. Meanwhile new
  /// calls are postponed, and are made only if the workflow commits or completes.
  std::optional<refusal> cancellation_;
  std::vector<planned_call> postponed_;
  std::vector<step_result> postponed_timers_;
  /// The cancellation has reached a child or abandoned a call, so it can no longer lapse.
  bool is_cancellation_final_ = false;
  bool is_committed_ = false;
  bool is_cancelled_ = false;
  std::optional<refusal> failure_;
  std::optional<outgoing_message> restart_;
  std::function<void(const refusal&)> on_failure_;
  /// After a failure, other coroutines run on only to add the compensations of their calls.
  bool is_winding_down_ = false;
  /// The open calls have ended, and the compensations have begun.
  bool has_wound_down_ = false;
  std::vector<planned_call> compensations_;
  size_t last_compensation_ = 0;
  std::vector<planned_call> refused_;
  std::string refusal_text_;
};

} // namespace touchline::actors
