// How a workflow's events change its state. No application code runs here.
#pragma once

#include "messages/runtime/workflows.hpp"
#include "touchline/header.hpp"

namespace touchline::actors {

bool has_ended(WorkflowTurn::Stage stage);

/// Whether it has failed or was cancelled, and has no compensation left.
bool has_failed(WorkflowTurn::Stage stage);

/// Whether a decision may use the fields and messages of Touchline 0.5.
bool allows_children_and_reruns(const header& head);

void apply_event(WorkflowState& state, WorkflowEvent event);

} // namespace touchline::actors
