// One execution of a workflow's function. It is a function of its inputs, so feeding it a journal
// again brings it back to where it was.
#pragma once

#include "messages/runtime/workflows.hpp"
#include "touchline/detail/workflow_context.hpp"

#include <deque>
#include <list>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace touchline::actors {

/// What one input has led to. A call's tag and a timer's name are the number of their step.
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

  const std::optional<refusal>& failure() const noexcept { return failure_; }
  /// Why compensations wait for an operator; empty if none do.
  std::string refused_compensation() const;
  size_t waiting_requests() const noexcept { return signals_.size() + cancellations_.size(); }
  size_t waiting_bytes() const noexcept { return signal_bytes_; }
  bool is_committed() const noexcept { return is_committed_; }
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
  void compensate(outgoing_message message) override;
  void on_failure(std::function<void(const refusal&)> update) override;
  void commit() override;
  void fail(refusal why) override;
  void restart(outgoing_message start) override;
  bool since(uint32_t revision) override;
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
  };

  struct step_timer {
    std::weak_ptr<step_result::element_type> result;
    /// 0 once the timer has been started.
    int64_t due_ms = 0;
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
  void make_call(planned_call planned);
  void update_timers();

  void settle();
  void answer_with_status(size_t request);
  void complete();
  void begin_compensation(const refusal& why);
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

  /// Steps are numbered through restarts.
  uint32_t steps_before_restart_ = 0;
  uint32_t steps_ = 0;
  size_t journal_bytes_ = 0;
  std::map<uint32_t, bool> revisions_;
  std::map<uint32_t, step_result> calls_;
  /// The message numbers of the same calls.
  std::map<uint32_t, uint32_t> called_messages_;
  size_t awaited_calls_ = 0;
  std::map<uint32_t, step_timer> timers_;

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
  bool is_committed_ = false;
  bool is_cancelled_ = false;
  std::optional<refusal> failure_;
  std::optional<outgoing_message> restart_;
  std::function<void(const refusal&)> on_failure_;
  /// After a failure, other coroutines run on only to add the compensations of their calls.
  bool is_winding_down_ = false;
  std::vector<planned_call> compensations_;
  /// The result of the last of them, once it has been called.
  step_result compensating_;
  std::vector<planned_call> refused_;
  std::string refusal_text_;
};

} // namespace touchline::actors
