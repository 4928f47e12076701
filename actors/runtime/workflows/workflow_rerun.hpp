// Where a workflow that has failed goes on when it is run again, and what it keeps.
#pragma once

#include "actors/runtime/workflows/workflow_run.hpp"

#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace touchline::actors {

struct rerun_plan {
  WorkflowRewind rewind = {};
  /// It has replayed the turns of `rewind`. Null stands for one that has not begun.
  std::unique_ptr<workflow_run> run = {};
  /// The input of the first new turn.
  WorkflowInput input = {};
  /// What came later and still counts: signals, and the results of the steps that are kept.
  std::vector<WorkflowInput> inputs = {};
};

tl::unexpected<refusal> cannot_rerun(const std::string& address, const std::string& why);

/// Why a workflow in this state cannot be run again, if it cannot.
std::optional<refusal> check_rerun(const WorkflowState& state, const std::string& address);

/// The error is a sentence. `run` is the number of the new run.
tl::expected<rerun_plan, std::string> plan_rerun(const workflow_definition& definition,
                                                 const std::string& address,
                                                 const WorkflowRerun& message, uint32_t run);

/// A run that keeps nothing, and begins with another message.
rerun_plan plan_fresh_run(WorkflowInput start, uint32_t run);

} // namespace touchline::actors
