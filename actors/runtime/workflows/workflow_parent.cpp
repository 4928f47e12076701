#include "actors/runtime/workflows/workflow_parent.hpp"

#include "actors/runtime/entities/inbox.hpp"
#include "actors/runtime/workflows/workflow_check.hpp"
#include "actors/runtime/workflows/workflow_events.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"

#include <algorithm>
#include <ranges>

namespace touchline::actors {

namespace {

/// Empty unless the message is a call. The id also names the caller when a dead letter is retried.
std::string caller_of(const header& head) {
  return head.call != 0 ? head.id.substr(head.id.find('/') + 1) : "";
}

} // namespace

void note_parent(const workflow_definition& definition, const header& head, WorkflowEvent& start) {
  auto caller = caller_of(head);
  if (!is_indexed_sender(caller) || !allows_children_and_reruns(head))
    return;
  start.mutable_parent()->set_address(std::move(caller));
  if (const auto* reply = catalogue_data::find(definition.start)->reply_descriptor;
      reply && reply != definition.status->GetDescriptor())
    start.mutable_parent()->set_start(head.id);
}

bool is_child_of(const WorkflowState& state, const std::string& address) {
  return state.parent().has_run() && state.parent().address() == address;
}

bool is_childs_retry(const WorkflowState& state, const header& head) {
  return has_failed(state.stage()) && is_child_of(state, caller_of(head));
}

tl::expected<WorkflowEvent, refusal> adopt(const WorkflowState& state, const header& head,
                                           const WorkflowAwait& message,
                                           std::vector<deferred_answer>& answers) {
  const auto& parent = state.parent();
  const refusal taken{ALREADY_EXISTS, "The workflow " + head.to + " is not a child of this run."};
  // A node that has not yet heard of `upgrade finish` notes no parent.
  const auto caller = caller_of(head);
  if (caller.empty() || !(state.has_parent() ? parent.address() == caller : message.has_started())
      || (parent.has_run() && message.run() <= parent.run()))
    return tl::unexpected{taken};
  if (!parent.call().empty())
    answers.push_back({parent.call(), taken, {}});
  WorkflowEvent event;
  event.set_paused(state.paused());
  *event.mutable_parent() = parent;
  event.mutable_parent()->set_address(caller);
  event.mutable_parent()->set_run(message.run());
  event.mutable_parent()->set_call(head.id);
  return event;
}

void answer_parent(const workflow_definition& definition, const WorkflowState& state,
                   std::vector<WorkflowEvent>& events, std::vector<deferred_answer>& answers) {
  auto& last = events.back();
  const auto changed = std::ranges::find_last_if(events, &WorkflowEvent::has_parent);
  auto parent = changed.empty() ? state.parent() : changed.front().parent();
  if (const auto answer = std::ranges::find(answers, parent.start(), &deferred_answer::command);
      !parent.start().empty() && answer != answers.end()) {
    parent.clear_start();
    *parent.mutable_answer() = reply_payload(definition.start, answer->reply);
    *last.mutable_parent() = parent;
  }
  if (parent.call().empty() || !has_ended(last.has_turn() ? last.turn().stage() : state.stage()))
    return;
  auto ended = state;
  for (const auto& event : events)
    apply_event(ended, event);
  call_result result{status_message_of(definition)};
  if (has_failed(ended.stage()))
    result.outcome = {ended.failure_code() != OK ? stored_code(ended.failure_code()) : CONFLICT,
                      ended.failure()};
  else if (parent.has_answer())
    result = {definition.start, {}, {OK, {}}, parent.answer().body()};
  else
    result.reply = ended.status().body();
  WorkflowResult reply;
  *reply.mutable_outcome() = to_outcome(result);
  answers.push_back({parent.call(), {OK, {}}, stable_bytes(reply), WorkflowResult::descriptor()});
  parent.clear_call();
  *last.mutable_parent() = std::move(parent);
}

} // namespace touchline::actors
