// A workflow as a child: who its parent is, and how that gets its result. The journal has none of
// this, so it also works while the workflow is paused.
#pragma once

#include "messages/runtime/workflows.hpp"
#include "touchline/detail/workflow_context.hpp"

#include <string>
#include <vector>

namespace touchline::actors {

/// Adds the caller to the event of a start, if it is a workflow.
void note_parent(const workflow_definition& definition, const header& head, WorkflowEvent& start);

bool is_child_of(const WorkflowState& state, const std::string& address);

/// Whether a start comes from the parent of a child that has failed or was cancelled.
bool is_childs_retry(const WorkflowState& state, const header& head);

/// The event that makes the caller wait for the end. It replaces a call of an earlier run.
tl::expected<WorkflowEvent, refusal> adopt(const WorkflowState& state, const header& head,
                                           const WorkflowAwait& message,
                                           std::vector<deferred_answer>& answers);

/// Keeps the start's answer if a later run of the parent could need it. Answers a parent that
/// waits, if the workflow has ended after these events. The last of them records both.
void answer_parent(const workflow_definition& definition, const WorkflowState& state,
                   std::vector<WorkflowEvent>& events, std::vector<deferred_answer>& answers);

} // namespace touchline::actors
