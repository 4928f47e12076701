// The part of a workflow's execution that ends it: completion, restart, cancellation and
// compensation.
#include "actors/runtime/time/timer_table.hpp"
#include "actors/runtime/workflows/workflow_run.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <ranges>
#include <stdexcept>
#include <utility>

namespace touchline::actors {

refusal workflow_has_ended(const std::string& address) {
  return {CONFLICT,
          phrase("workflow.ended", "The workflow {address} has ended.", {{"address", address}})};
}

refusal too_late_to_cancel(const std::string& address) {
  return {CONFLICT,
          phrase("workflow.committed", "The workflow {address} can no longer be cancelled.",
                 {{"address", address}})};
}

std::string too_late_for(const refusal& why) {
  const auto code = why.code == CONFLICT ? why.text.code() : "";
  if (code.empty()
      || (code != workflow_has_ended({}).text.code() && code != too_late_to_cancel({}).text.code()))
    return {};
  const auto parsed = nlohmann::json::parse(why.text.json(), nullptr, false);
  const nlohmann::json::json_pointer address{"/parameters/address"};
  return parsed.contains(address) && parsed[address].is_string()
           ? parsed[address].get<std::string>()
           : "";
}

std::optional<int64_t> cancel_timeout_ms(const workflow_definition& definition) {
  return finite_delay_ms(definition.options.cancel_timeout.value_or(no_timeout));
}

size_t workflow_run::compensate(outgoing_message message) {
  compensations_.push_back({std::move(message), no_timeout, nullptr, 0, ++last_compensation_});
  return last_compensation_;
}

workflow_run::planned_call* workflow_run::find_compensation(size_t number) {
  if (number == 0)
    return nullptr;
  const auto found = std::ranges::find_last(compensations_, number, &planned_call::compensation);
  return found.empty() ? nullptr : &found.front();
}

/// It stays in the list until it has succeeded, in case its call is postponed or abandoned.
step_result workflow_run::run_compensation(size_t number, outgoing_message message) {
  const auto* listed = find_compensation(number);
  return plan_call({std::move(message), no_timeout, std::make_shared<step_result::element_type>(),
                    listed ? listed->first_step : 0, number});
}

void workflow_run::dismiss_compensation(size_t number) {
  // Destructors also run when the workflow is unloaded, and after its compensations have begun.
  if (const auto* listed = has_wound_down_ ? nullptr : find_compensation(number))
    compensations_.erase(compensations_.begin() + (listed - compensations_.data()));
}

void workflow_run::on_failure(std::function<void(const refusal&)> update) {
  on_failure_ = std::move(update);
}

void workflow_run::commit() {
  if (failure_ || is_cancellation_final_)
    return;
  is_committed_ = true;
  compensations_.clear();
  cancellation_.reset();
  for (const auto& fired : std::exchange(postponed_timers_, {}))
    fired->emplace();
  for (const auto request : std::exchange(cancellations_, {}))
    answer(request, too_late_to_cancel(address_), nullptr);
  for (auto& planned : std::exchange(postponed_, {}))
    make_call(std::move(planned));
}

void workflow_run::fail(refusal why) {
  if (why.code == OK)
    throw std::logic_error{"`fail` needs an error code other than OK."};
  why.text = to_result(to_outcome({0, {}, why})).outcome.text;
  if (!failure_)
    failure_ = std::move(why);
}

void workflow_run::restart(outgoing_message start) {
  if (start.number != definition_.start)
    throw std::logic_error{"`restart` needs a message of the type that starts the workflow."};
  restart_ = std::move(start);
}

void workflow_run::cancel(const WorkflowInput& input) {
  const auto request = add_request(input);
  if (stage_ != WorkflowTurn::RUNNING)
    return answer(request, workflow_has_ended(address_), nullptr);
  if (is_committed_)
    return answer(request, too_late_to_cancel(address_), nullptr);
  cancellations_.push_back(request);
  if (cancellation_)
    return;
  if (input.kind() == WorkflowInput::DEADLINE)
    cancellation_
      = {DEADLINE_EXCEEDED, "The workflow " + address_ + " was cancelled at its deadline."};
  else
    cancellation_ = {CONFLICT, "The workflow " + address_ + " was cancelled."};
  is_cancellation_final_ = cancel_children();
}

bool workflow_run::can_abandon() const {
  return (cancellation_ || failure_)
         && std::ranges::any_of(calls_ | std::views::values, &open_call::can_be_abandoned);
}

void workflow_run::abandon_calls() {
  if (!can_abandon())
    return;
  is_cancellation_final_ = is_cancellation_final_ || is_cancelling();
  for (auto& [step, call] : calls_)
    if (call.can_be_abandoned())
      abandon(call);
}

void workflow_run::settle() {
  if (stage_ == WorkflowTurn::RUNNING) {
    // A loop of restarts never completes, so a cancellation goes before a restart.
    is_cancelled_ = is_cancellation_final_ ? awaited_calls_ == 0 || !is_running()
                                           : cancellation_ && !failure_ && awaited_calls_ == 0
                                               && (is_running() || restart_);
    if (is_cancelled_)
      failure_ = cancellation_;
    if (failure_)
      begin_compensation(*failure_);
    else if (restart_ ? calls_.empty() : !is_running())
      complete();
  }
  if (stage_ == WorkflowTurn::COMPENSATING)
    continue_compensation();
  if (!is_running())
    abandon_detached_children();
}

void workflow_run::complete() {
  commit();
  stage_ = restart_ ? WorkflowTurn::RESTARTED : WorkflowTurn::COMPLETED;
  if (restart_) {
    auto& start = out_.carried.emplace_back();
    *start.mutable_message() = message_payload(restart_->number, *restart_->body);
    start.set_account(account_);
    start.set_step(steps_);
    if (run_ != 0) {
      start.mutable_run()->set_number(run_);
      start.mutable_run()->set_keys(keys_run_);
    }
  }
  for (auto& [request, signal] : std::exchange(signals_, {})) {
    if (restart_)
      out_.carried.push_back(std::move(signal));
    else
      answer(request, workflow_has_ended(address_), nullptr);
    requests_.erase(request);
  }
  while (!requests_.empty())
    answer_with_status(requests_.begin()->first);
}

void workflow_run::begin_compensation(const refusal& why) {
  // Such a rerun would only repeat the compensations.
  if (keeps_earlier_step(steps_))
    error_ = fmt::format("Fix its code or choose an earlier step, because it would fail again "
                         "before step {}: {}",
                         steps_ + 1, why.text.text());
  stage_ = WorkflowTurn::COMPENSATING;
  cancel_children();
  if (on_failure_)
    on_failure_(why);
  for (const auto request : std::exchange(cancellations_, {}))
    answer_with_status(request);
  while (!requests_.empty())
    answer(requests_.begin()->first, why, nullptr);
}

void workflow_run::wind_down() {
  const auto final_status = status_->SerializeAsString();
  is_winding_down_ = true;
  resume_coroutines();
  is_winding_down_ = false;
  status_->ParseFromString(final_status);
}

void workflow_run::end_compensation(const open_call& call, const WorkflowInput& result) {
  const auto code = result.outcome().code();
  // There is nothing to undo in a receiver that does not exist or has finished.
  const auto is_done
    = code == OK || code == NOT_FOUND || (!call.to.empty() && result.too_late_for() == call.to);
  if (!has_wound_down_) {
    if (is_done)
      dismiss_compensation(call.compensation);
    return;
  }
  if (!is_done) {
    refused_.push_back(compensations_.back());
    refusal_text_ = result.outcome().text();
  }
  compensations_.pop_back();
}

/// A compensation must not overtake the call that it undoes, so it waits for all open calls.
void workflow_run::continue_compensation() {
  if (!has_wound_down_)
    wind_down();
  if (awaited_calls_ > 0)
    return;
  has_wound_down_ = true;
  if (!compensations_.empty()) {
    auto next = compensations_.back();
    next.result = std::make_shared<step_result::element_type>();
    make_call(std::move(next));
  } else if (refused_.empty()) {
    stage_ = is_cancelled_ ? WorkflowTurn::CANCELLED : WorkflowTurn::FAILED;
  }
}

std::string workflow_run::refused_compensation() const {
  if (refused_.empty() || !compensations_.empty())
    return {};
  return fmt::format("Its compensation {} was refused: {}",
                     catalogue_data::find(refused_.back().message.number)->name, refusal_text_);
}

} // namespace touchline::actors
