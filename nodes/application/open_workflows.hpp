// The built-in view of open workflows, and the steps in a workflow's journal.
#pragma once

#include "messages/runtime/workflows.hpp"
#include "nodes/application/open_workflows.pb.h"
#include "touchline/view.hpp"

#include <vector>

namespace touchline::nodes {

/// By address. An application without workflows does not have it.
inline constexpr view<OpenWorkflow> open_workflows{.name = "touchline.workflows", .is_lazy = true};

/// The waiting steps that a row names.
inline constexpr int max_listed_waits = 5;

/// Adds a source of that view for each kind of workflow.
void add_open_workflows(detail::application_parts& app);

/// The steps since the latest start or restart; none once the workflow has ended. It does not run
/// the workflow's code, so it also works for a journal that no longer replays.
std::vector<StepProgress> steps_of_workflow(const WorkflowState& state);

} // namespace touchline::nodes
