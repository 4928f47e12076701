// Makes one decision of a workflow from the turns that a message leads to.
#pragma once

#include "actors/runtime/workflows/workflow_rerun.hpp"
#include "actors/runtime/workflows/workflow_run.hpp"

#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

/// A workflow's timers, besides those of its steps.
inline constexpr const char* deadline_timer = "deadline";
inline constexpr const char* expiry_timer = "expiry";
inline constexpr const char* cancel_timer = "cancel";

using workflow_decision = tl::expected<encoded_decision, refusal>;

/// Used once. It adds the decision's events to `events`, and leaves `run` ahead of the state.
class decision_builder {
public:
  decision_builder(const workflow_definition& definition, const WorkflowState& state,
                   const header& head, std::unique_ptr<workflow_run>& run,
                   std::vector<WorkflowEvent>& events);

  /// Runs a turn for each queued input and the new one, or queues them if the workflow is paused.
  /// `problem` is why the journal could not be replayed, if it could not.
  workflow_decision advance(std::string problem, std::optional<WorkflowInput> input);

  /// Begins another run. Nothing is stored unless its first turn can be taken.
  workflow_decision run_again(rerun_plan plan, bool is_started_by_parent);

private:
  /// These return why a turn could not be taken; empty if its event has been added.
  std::string run_queue();
  std::string run_turn(WorkflowInput input, bool is_queued);

  std::optional<refusal> refusal_of_start(const std::string& problem) const;
  tl::expected<turn_output, std::string> turn_after_end(const WorkflowInput& input) const;
  void note_run(turn_output& taken, WorkflowEvent& event);
  void set_timers();
  void set_cancel_timer();
  /// `problem` pauses the workflow. `input` has not been taken because of it.
  encoded_decision finish(const std::string& problem, std::optional<WorkflowInput> input);

  const workflow_definition& definition_;
  const WorkflowState& state_;
  const header& head_;
  std::unique_ptr<workflow_run>& run_;
  std::vector<WorkflowEvent>& events_;

  /// The state as the events so far leave it.
  WorkflowTurn::Stage stage_;
  uint32_t open_calls_;
  std::string status_;
  /// Recorded inputs that go first.
  std::deque<WorkflowInput> queue_;
  /// A run begins with this decision.
  bool is_new_;
  bool has_cancel_timer_;
  int restarts_ = 0;
  encoded_decision out_ = {};
};

} // namespace touchline::actors
