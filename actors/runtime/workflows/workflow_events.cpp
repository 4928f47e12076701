#include "actors/runtime/workflows/workflow_events.hpp"

#include "messages/runtime/revision.hpp"

namespace touchline::actors {

bool has_failed(WorkflowTurn::Stage stage) {
  return stage == WorkflowTurn::FAILED || stage == WorkflowTurn::CANCELLED;
}

bool has_ended(WorkflowTurn::Stage stage) {
  return stage == WorkflowTurn::COMPLETED || has_failed(stage);
}

bool allows_children_and_reruns(const header& head) {
  return head.runtime_revision >= touchline_0_5;
}

void apply_event(WorkflowState& state, WorkflowEvent event) {
  auto& queue = *state.mutable_queue();
  if (event.was_queued() && !queue.empty())
    queue.DeleteSubrange(0, 1);
  if (event.is_queued_first())
    queue.Swap(event.mutable_queued());
  queue.MergeFrom(event.queued());
  state.set_paused(event.paused());
  if (event.has_rewind()) {
    state.set_run(event.rewind().run());
    state.mutable_journal()->Swap(event.mutable_rewind()->mutable_journal());
    state.clear_failure();
    state.clear_failure_code();
    state.clear_ended_ms();
  }
  if (event.ended_ms() != 0)
    state.set_ended_ms(event.ended_ms());
  if (!event.failure().empty())
    state.set_failure(event.failure());
  if (event.failure_code() != OK)
    state.set_failure_code(event.failure_code());
  if (event.has_parent())
    state.mutable_parent()->Swap(event.mutable_parent());
  if (event.has_status())
    state.mutable_status()->Swap(event.mutable_status());
  if (!event.has_turn())
    return;
  state.set_stage(event.turn().stage());
  state.set_is_cancelling(event.is_cancelling());
  state.set_has_cancel_timer(event.has_cancel_timer());
  state.set_open_calls(event.turn().open_calls());
  if (has_ended(state.stage()) || state.stage() == WorkflowTurn::RESTARTED)
    state.mutable_journal()->DeleteSubrange(0, state.journal_size());
  else
    state.add_journal()->Swap(event.mutable_turn());
}

} // namespace touchline::actors
