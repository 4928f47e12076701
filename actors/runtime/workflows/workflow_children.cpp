// The part of a workflow's execution that starts, awaits and cancels its children. A child is
// started by an ordinary call, and a second call, entity.await, returns when it has ended.
#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/workflows/workflow_run.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"

#include <stdexcept>
#include <utility>

namespace touchline::actors {

namespace {

void check_starts_workflow(uint32_t number) {
  const auto* info = catalogue_data::find(number);
  const auto* kind = info && !info->receivers.empty()
                       ? installed_kinds().find(info->receivers.front().kind)
                       : nullptr;
  if (!kind || !kind->workflow || kind->workflow->start != number)
    throw std::logic_error{(info ? info->name : "The message")
                           + " does not start a workflow, so it cannot start a child. Use `call`."};
}

/// `end` is a refusal if the workflow is not this parent's child, or has been deleted.
call_result result_of_child(call_result start, const call_result& end) {
  const auto reply = end.parsed<WorkflowAwait>();
  if (!reply)
    return start.outcome.code != OK ? start : call_result{start.number, {}, reply.error()};
  const auto ended = to_result(reply->outcome());
  // Only the start's refusal can be translated.
  if (ended.outcome.code != OK)
    return {start.number,
            {},
            start.outcome.text == ended.outcome.text && start.outcome.code != OK ? start.outcome
                                                                                 : ended.outcome};
  const auto* wanted = catalogue_data::find(start.number)->reply_descriptor;
  const auto* status = catalogue_data::find(ended.number);
  if (!wanted)
    return {start.number};
  if (status && status->reply_descriptor == wanted)
    return {start.number, {}, {OK, {}}, ended.reply};
  return start;
}

} // namespace

started_child workflow_run::start_child(outgoing_message start, bool is_detached) {
  check_starts_workflow(start.number);
  const auto number = ++last_child_;
  const auto result = std::make_shared<step_result::element_type>();
  const auto answer = std::make_shared<step_result::element_type>();
  children_.emplace(number, open_child{is_detached, result, answer});
  plan_call({std::move(start), no_timeout, answer, 0, 0, number});
  return {number, result};
}

void workflow_run::await_child(size_t number) {
  auto& child = children_.at(number);
  if (child.address.empty())
    return;
  auto message = addressed_to<WorkflowAwait>(child.address);
  message.set_run(run_);
  message.set_has_started(*child.start && (*child.start)->outcome.code == OK);
  child.end = std::make_shared<step_result::element_type>();
  make_call({{number_of<WorkflowAwait>, std::make_shared<const WorkflowAwait>(std::move(message))},
             no_timeout,
             child.end,
             0,
             0,
             number});
  if (child.is_cancelled)
    send_cancellation(child);
}

void workflow_run::update_child(size_t number, bool is_start) {
  auto& child = children_.at(number);
  if (!*child.start || (child.end && !*child.end))
    return;
  // The child may not have known its parent yet, for example if its start was a dead letter.
  const auto may_be_running = is_start || (*child.start)->outcome.code == OK;
  if (child.end && (*child.end)->outcome.code != OK && may_be_running
      && !std::exchange(child.has_asked_again, true))
    return await_child(number);
  *child.result = child.end ? result_of_child(**child.start, **child.end) : **child.start;
  children_.erase(number);
}

void workflow_run::send_cancellation(const open_child& child) {
  auto message = addressed_to<WorkflowCancelChild>(child.address);
  message.set_at_deadline(cancellation_ && cancellation_->code == DEADLINE_EXCEEDED);
  send_step({number_of<WorkflowCancelChild>,
             std::make_shared<const WorkflowCancelChild>(std::move(message))});
}

void workflow_run::cancel_child(size_t number) {
  const auto at = children_.find(number);
  // A destructor can call this when the workflow is unloaded.
  if (at == children_.end() || has_wound_down_ || stage_ == WorkflowTurn::COMPLETED)
    return;
  if (auto& child = at->second; !std::exchange(child.is_cancelled, true) && child.end)
    send_cancellation(child);
}

bool workflow_run::cancel_children() {
  auto has_children = false;
  for (const auto& [number, child] : children_)
    if (child.end && !child.is_detached) {
      has_children = true;
      cancel_child(number);
    }
  return has_children;
}

/// Their calls would otherwise delay a restart, an expiry or a rerun.
void workflow_run::abandon_detached_children() {
  if (children_.empty())
    return;
  for (auto& [step, call] : calls_)
    if (call.child != 0 && !call.is_awaited)
      abandon(call);
}

} // namespace touchline::actors
