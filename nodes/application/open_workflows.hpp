// The built-in views of workflows, and the steps in a workflow's journal.
#pragma once

#include "messages/runtime/workflows.hpp"
#include "nodes/application/open_workflows.pb.h"
#include "touchline/view.hpp"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

/// By address. An application without workflows has neither view.
inline constexpr view<OpenWorkflow> open_workflows{.name = "touchline.workflows", .is_lazy = true};

/// Those that have failed or were cancelled, by stage and address, without their steps.
inline constexpr view<OpenWorkflow> failed_workflows{.name = "touchline.failed-workflows",
                                                     .is_lazy = true};

/// The stages in each of those views.
inline constexpr std::array<std::string_view, 5> open_workflow_stages{
  "running", "cancelling", "compensating", "paused", "finishing"};
inline constexpr std::array<std::string_view, 2> failed_workflow_stages{"failed", "cancelled"};

/// The waiting steps that a row names.
inline constexpr int max_listed_waits = 5;

/// Adds sources of both views for each kind of workflow.
void add_open_workflows(detail::application_parts& app);

bool is_open_workflow(const WorkflowState& state);

/// A row without its steps. The stage can also be "completed", and is empty before the start.
OpenWorkflow summary_of_workflow(const std::string& address, const WorkflowState& state);

/// The steps since the latest start or restart; none once the workflow has ended. It does not run
/// the workflow's code, so it also works for a journal that no longer replays.
std::vector<StepProgress> steps_of_workflow(const WorkflowState& state);

/// The same for a workflow that has ended, from the turns in its records.
std::vector<StepProgress> steps_of_ended_workflow(const std::vector<WorkflowTurn>& journal);

} // namespace touchline::nodes
