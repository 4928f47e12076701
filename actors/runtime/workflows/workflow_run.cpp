#include "actors/runtime/workflows/workflow_run.hpp"

#include "actors/runtime/time/timer_table.hpp"
#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/payload.hpp"
#include "messages/runtime/revision.hpp"
#include "touchline/workflow.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <stdexcept>
#include <utility>

namespace touchline::actors {

namespace {

workflow_context*& running_workflow() {
  thread_local workflow_context* running = nullptr;
  return running;
}

class running_scope {
public:
  explicit running_scope(workflow_context& run) : outer_{std::exchange(running_workflow(), &run)} {}
  running_scope(const running_scope&) = delete;
  running_scope& operator=(const running_scope&) = delete;
  ~running_scope() { running_workflow() = outer_; }

private:
  workflow_context* outer_;
};

const message_info& info_of_step(uint32_t number) {
  if (const auto* info = catalogue_data::find(number))
    return *info;
  throw std::logic_error{fmt::format("Message {} is not in the application's catalogue.", number)};
}

std::string describe_step(const WorkflowTurn& turn, int index) {
  if (index >= turn.steps_size())
    return turn.stage() == WorkflowTurn::RUNNING ? "a wait for earlier steps" : "the end";
  const auto& step = turn.steps(index);
  const auto* info = catalogue_data::find(step.message());
  const auto what = (info ? info->name : "message " + std::to_string(step.message()))
                    + (step.to().empty() ? "" : " to " + step.to());
  switch (step.kind()) {
    case WorkflowStep::CALL:
      return "a call of " + what;
    case WorkflowStep::SEND:
      return "sending " + what;
    case WorkflowStep::SIGNAL:
      return "a wait for " + what;
    default:
      return "a sleep";
  }
}

bool is_same_step(const WorkflowStep& a, const WorkflowStep& b) {
  return a.kind() == b.kind() && a.message() == b.message() && a.to() == b.to();
}

int count_same_steps(const WorkflowTurn& a, const WorkflowTurn& b) {
  return static_cast<int>(std::ranges::mismatch(a.steps(), b.steps(), is_same_step).in1
                          - a.steps().begin());
}

/// `before` is the number of steps of the earlier turns.
std::string step_difference(const WorkflowTurn& recorded, const WorkflowTurn& now, uint32_t before,
                            int index) {
  return fmt::format("Step {} is {} in the journal, but {} in this program.",
                     before + static_cast<uint32_t>(index) + 1, describe_step(recorded, index),
                     describe_step(now, index));
}

/// How the first turn of a rerun differs before its first new step. `steps` includes the turn's.
std::string kept_steps_difference(const rerun_point& rerun, const WorkflowTurn& now,
                                  uint32_t steps) {
  const auto before = steps - static_cast<uint32_t>(now.steps_size());
  const auto same = count_same_steps(rerun.replaced, now);
  return before + static_cast<uint32_t>(same) + 1 < rerun.first_step
           ? step_difference(rerun.replaced, now, before, same) + " Choose an earlier step."
           : "";
}

std::string turn_difference(const WorkflowTurn& recorded, const WorkflowTurn& now,
                            uint32_t before) {
  const auto same = count_same_steps(recorded, now);
  const auto step = before + static_cast<uint32_t>(same);
  if (same < std::max(recorded.steps_size(), now.steps_size()) || recorded.stage() != now.stage())
    return step_difference(recorded, now, before, same);
  if (recorded.answers() != now.answers())
    return fmt::format("The number of answers before the wait at step {} is {} in the journal, but "
                       "{} in this program.",
                       step, recorded.answers(), now.answers());
  return {};
}

} // namespace

workflow_context& workflow_context::current() {
  if (auto* running = running_workflow())
    return *running;
  throw std::logic_error{"A task can only be used inside a workflow."};
}

workflow_run::workflow_run(const workflow_definition& definition, std::string address)
  : definition_{definition},
    address_{std::move(address)},
    status_{definition.status->New()} {}

workflow_run::~workflow_run() {
  const running_scope scope{*this};
  stage_ = WorkflowTurn::COMPLETED;
  while (!suspended_.empty()) {
    suspended_.front().coroutine.destroy();
    suspended_.pop_front();
  }
}

// -- turns ----------------------------------------------------------------------------------------

tl::expected<turn_output, std::string> workflow_run::take(const WorkflowInput& input,
                                                          uint32_t revision) {
  revision_ = revision;
  run_turn(input);
  const auto rerun = std::exchange(rerun_, std::nullopt);
  if (!error_.empty())
    return tl::unexpected{error_};
  if (auto difference = rerun ? kept_steps_difference(*rerun, out_.turn, steps_) : "";
      !difference.empty())
    return tl::unexpected{std::move(difference)};
  *out_.turn.mutable_input() = input;
  journal_bytes_ += out_.turn.ByteSizeLong();
  if (is_running() && !cancellation_ && out_.turn.steps_size() > 0
      && (steps_ - steps_before_restart_ > max_workflow_steps
          || journal_bytes_ - signal_bytes_ > max_workflow_journal_bytes))
    return tl::unexpected{
      fmt::format("Its journal would exceed {} steps or {} MiB. Deploy a version "
                  "that calls `restart` at this step.",
                  max_workflow_steps, max_workflow_journal_bytes >> 20U)};
  // Timers are kept for the deadline and the cancellation's timeout.
  const auto own_timers = max_timers - (cancel_timeout_ms(definition_) ? 2 : 1);
  if (timers_.size() > own_timers || calls_.size() > max_open_calls)
    return tl::unexpected{fmt::format(
      "It would wait for more than {} timers or {} calls at once{}. "
      "Start them in batches.",
      own_timers, max_open_calls, children_.empty() ? "" : ", and a child takes two calls")};
  return std::move(out_);
}

std::string workflow_run::replay(const WorkflowTurn& recorded) {
  recorded_ = &recorded;
  run_turn(recorded.input());
  recorded_ = nullptr;
  journal_bytes_ += recorded.ByteSizeLong();
  if (!error_.empty())
    return error_;
  auto difference
    = turn_difference(recorded, out_.turn, steps_ - static_cast<uint32_t>(out_.turn.steps_size()));
  if (!difference.empty())
    difference += " Restore the earlier steps, and put the change behind `since`.";
  return difference;
}

void workflow_run::prepare_rerun(rerun_point from) {
  // The earlier run stopped its timers when it ended.
  for (auto& [step, timer] : timers_)
    timer.is_started = from.fired.contains(step);
  rerun_ = std::move(from);
}

void workflow_run::run_turn(const WorkflowInput& input) {
  const running_scope scope{*this};
  out_ = {};
  now_ms_ = input.time_ms();
  try {
    accept(input);
    resume_coroutines();
    if (error_.empty())
      settle();
  } catch (...) {
    note_exception();
  }
  update_timers();
  out_.turn.set_stage(stage_);
  out_.turn.set_open_calls(static_cast<uint32_t>(calls_.size()));
}

void workflow_run::accept(const WorkflowInput& input) {
  if ((input.kind() == WorkflowInput::START) != (stage_ == WorkflowTurn::NOT_STARTED))
    throw std::logic_error{"The journal does not begin with the workflow's start."};
  switch (input.kind()) {
    case WorkflowInput::START:
      if (input.message().number() != definition_.start)
        throw std::logic_error{"The workflow was started by another type of message."};
      stage_ = WorkflowTurn::RUNNING;
      steps_ = steps_before_restart_ = input.step();
      run_ = input.run().number();
      keys_run_ = input.run().keys();
      for (const auto& renewal : input.run().renewals())
        renewed_keys_[renewal.step()] = renewal.run();
      account_ = input.account();
      status_->ParseFromString(input.status().body());
      add_request(input);
      function_ = definition_.run(*this, input.message().body());
      break;
    case WorkflowInput::SIGNAL:
      signal_bytes_ += input.message().body().size();
      if (stage_ == WorkflowTurn::RUNNING)
        signals_.emplace(add_request(input), input);
      else
        answer(add_request(input), workflow_has_ended(address_), nullptr);
      break;
    case WorkflowInput::RESULT:
      end_call(input);
      break;
    case WorkflowInput::TIMER:
      if (const auto fired = timers_.extract(input.step())) {
        if (auto result = fired.mapped().result.lock(); result && cancellation_)
          postponed_timers_.push_back(std::move(result));
        else if (result)
          result->emplace();
      }
      break;
    case WorkflowInput::RETRY:
      compensations_.insert(compensations_.begin(), refused_.rbegin(), refused_.rend());
      refused_.clear();
      break;
    case WorkflowInput::ABANDON:
      abandon_calls();
      break;
    default:
      cancel(input);
  }
}

size_t workflow_run::add_request(const WorkflowInput& input) {
  if (!input.command().empty())
    requests_.emplace(next_request_, open_request{input.command(), input.message().number()});
  return next_request_++;
}

bool workflow_run::is_running() const {
  return stage_ == WorkflowTurn::RUNNING && error_.empty() && !failure_ && !restart_
         && !(function_.end && function_.end->poll());
}

void workflow_run::resume_coroutines() {
  for (auto has_resumed = true; std::exchange(has_resumed, false);)
    for (auto at = suspended_.begin();
         at != suspended_.end() && (is_running() || is_winding_down_);) {
      if (!at->until->poll()) {
        ++at;
        continue;
      }
      const auto coroutine = at->coroutine;
      at = suspended_.erase(at);
      coroutine.resume();
      has_resumed = true;
    }
}

/// A timer runs only while a task refers to it.
void workflow_run::update_timers() {
  for (auto at = timers_.begin(); at != timers_.end();) {
    auto& [step, timer] = *at;
    const auto is_needed = is_running() && !timer.result.expired();
    if (is_needed != std::exchange(timer.is_started, is_needed))
      out_.timers.push_back(
        {std::to_string(step), is_needed ? timer.due_ms : 0, is_needed && timer.is_irreversible});
    at = is_needed ? std::next(at) : timers_.erase(at);
  }
}

// -- what the function asks for -------------------------------------------------------------------

void workflow_run::suspend(std::coroutine_handle<> coroutine, std::shared_ptr<pollable> until) {
  suspended_.push_back({coroutine, std::move(until)});
}

void workflow_run::note_exception() {
  std::string what;
  try {
    throw;
  } catch (const std::exception& failure) {
    what = failure.what();
  } catch (...) {
    what = "an unknown exception";
  }
  if (error_.empty())
    error_ = fmt::format("Its function throws before step {}: {}", steps_ + 1, what);
}

uint32_t workflow_run::add_step(WorkflowStep::Kind kind, uint32_t number,
                                const google::protobuf::Message* body) {
  draws_ = 0;
  WorkflowStep step;
  step.set_kind(kind);
  step.set_message(number);
  if (body && !info_of_step(number).is_effect)
    step.set_to(
      storable_text(catalogue_data::first_address_of(info_of_step(number), *body).value_or("")));
  *out_.turn.add_steps() = std::move(step);
  return ++steps_;
}

/// STEP[.RUN][/KEY]. An effect's idempotency key depends on the part after the slash, if there is
/// one.
std::string workflow_run::tag_of(uint32_t step, uint32_t first_step) const {
  const auto key_step = first_step != 0 ? first_step : step;
  if (run_ == 0)
    return key_step == step ? std::to_string(step) : fmt::format("{}/{}", step, key_step);
  const auto renewed = renewed_keys_.find(key_step);
  const auto key_run = renewed != renewed_keys_.end() ? renewed->second : keys_run_;
  return fmt::format("{}.{}/{}", step, run_, key_step)
         + (key_run != 0 ? '.' + std::to_string(key_run) : "");
}

void workflow_run::make_call(planned_call planned) {
  auto& message = planned.message;
  const auto step = add_step(planned.result ? WorkflowStep::CALL : WorkflowStep::SEND,
                             message.number, message.body.get());
  auto& recorded = *out_.turn.mutable_steps()->rbegin();
  recorded.set_is_compensation(planned.compensation != 0);
  auto tag = tag_of(step, planned.first_step);
  const auto is_awaited
    = planned.result && (planned.child == 0 || !children_.at(planned.child).is_detached);
  awaited_calls_ += is_awaited ? 1U : 0U;
  calls_.emplace(step, open_call{message.number, recorded.to(), tag, std::move(planned.result),
                                 planned.compensation, planned.child, is_awaited});
  if (auto* undo = find_compensation(planned.compensation); undo && undo->first_step == 0)
    undo->first_step = step;
  const auto starts_child = planned.child != 0 && message.number != number_of<WorkflowAwait>;
  message.call
    = std::make_shared<const call_options>(call_options{std::move(tag), planned.timeout});
  if (!keeps_earlier_step(step))
    out_.messages.push_back(std::move(message));
  if (starts_child) {
    children_.at(planned.child).address = recorded.to();
    await_child(planned.child);
  }
}

step_result workflow_run::plan_call(planned_call planned) {
  auto result = planned.result;
  if (!is_running())
    return result;
  if (cancellation_)
    postponed_.push_back(std::move(planned));
  else
    make_call(std::move(planned));
  return result;
}

step_result workflow_run::call(outgoing_message message,
                               std::optional<std::chrono::milliseconds> timeout) {
  return plan_call({std::move(message), timeout, std::make_shared<step_result::element_type>()});
}

void workflow_run::end_call(const WorkflowInput& result) {
  const auto ended = calls_.extract(result.step());
  if (!ended)
    return;
  const auto& call = ended.mapped();
  const auto& outcome = result.outcome();
  // A loaded file's replies were checked as the type that they claim to be.
  if (!outcome.reply().body().empty() && call.message != outcome.reply().number())
    throw std::logic_error{"A call has the reply to another type of message."};
  awaited_calls_ -= call.is_awaited ? 1U : 0U;
  // The outcome is unknown, and the coroutine would take it for a refusal.
  if (!call.result || (call.is_abandoned && outcome.code() == DEADLINE_EXCEEDED))
    return;
  *call.result = to_result(outcome);
  if (call.compensation != 0)
    end_compensation(call, result);
  if (call.child != 0)
    update_child(call.child, call.message != number_of<WorkflowAwait>);
}

/// The call stays open until its result says that it has been stopped.
void workflow_run::abandon(open_call& call) {
  if (std::exchange(call.is_abandoned, true))
    return;
  auto message = addressed_to<WorkflowAbandon>(address_);
  message.set_tag(call.tag);
  out_.messages.push_back(
    {number_of<WorkflowAbandon>, std::make_shared<const WorkflowAbandon>(std::move(message))});
}

/// The result of an effect is tracked, so that the workflow does not expire before it.
void workflow_run::send(outgoing_message message) {
  if (is_winding_down_ || is_cancellation_final_)
    return;
  if (info_of_step(message.number).is_effect)
    make_call({std::move(message), no_timeout, nullptr});
  else
    send_step(std::move(message));
}

void workflow_run::send_step(outgoing_message message) {
  if (!keeps_earlier_step(add_step(WorkflowStep::SEND, message.number, message.body.get())))
    out_.messages.push_back(std::move(message));
}

step_result workflow_run::wait(uint32_t signal, std::chrono::milliseconds timeout) {
  auto result = std::make_shared<step_result::element_type>();
  if (!is_running())
    return result;
  if (signal != 0) {
    const auto& info = info_of_step(signal);
    if (signal == definition_.start || signal == definition_.options.cancelled_by
        || info.mode == message_mode::read
        || std::ranges::count(info.receivers, definition_.kind, &message_receiver::kind) == 0)
      throw std::logic_error{fmt::format(
        R"({} cannot be a signal. It needs the receiver "{}", and must not start, cancel or read the workflow.)",
        info.name, definition_.kind)};
  }
  const auto step
    = add_step(signal != 0 ? WorkflowStep::SIGNAL : WorkflowStep::SLEEP, signal, nullptr);
  if (const auto delay_ms = finite_delay_ms(timeout))
    timers_.emplace(step, step_timer{result, std::max<int64_t>(now_ms_ + *delay_ms, 1),
                                     keeps_earlier_step(step) && rerun_->fired.contains(step)});
  return result;
}

step_result workflow_run::wait_irreversibly(std::chrono::milliseconds time) {
  auto result = wait(0, time);
  if (!timers_.empty() && timers_.rbegin()->second.result.lock() == result)
    timers_.rbegin()->second.is_irreversible = true;
  return result;
}

std::optional<workflow_request> workflow_run::take_signal(uint32_t number) {
  const auto at = std::ranges::find(signals_, number,
                                    [](const auto& x) { return x.second.message().number(); });
  if (at == signals_.end() || !is_running() || cancellation_)
    return std::nullopt;
  workflow_request taken{at->first, at->second.message().body(), at->second.account()};
  signal_bytes_ -= taken.body.size();
  signals_.erase(at);
  return taken;
}

void workflow_run::answer(size_t request, refusal outcome, const google::protobuf::Message* reply) {
  const auto open = requests_.extract(request);
  if (!open)
    return;
  const auto& info = info_of_step(open.mapped().number);
  const auto* type = outcome.code == OK ? info.reply_descriptor : nullptr;
  if (type && reply && reply->GetDescriptor() != type)
    throw std::logic_error{fmt::format("It answers {} with {}, but the message's `reply` is {}.",
                                       info.name, reply->GetDescriptor()->name(), info.reply)};
  out_.answers.push_back(
    {open.mapped().command, std::move(outcome), type && reply ? stable_bytes(*reply) : "", type});
  out_.turn.set_answers(out_.turn.answers() + 1);
}

void workflow_run::answer_with_status(size_t request) {
  const auto at = requests_.find(request);
  if (at == requests_.end())
    return;
  const auto fits = info_of_step(at->second.number).reply_descriptor == status_->GetDescriptor();
  answer(request, {OK, {}}, fits ? status_.get() : nullptr);
}

bool workflow_run::since(uint32_t revision) {
  if (revision > current_revision())
    throw std::logic_error{fmt::format(
      "The application has no revision {0}. Declare it with .revision({0}, VERSION).", revision)};
  const auto [known, is_first] = revisions_.try_emplace(revision);
  if (!is_first)
    return known->second;
  const auto* earlier = keeps_earlier_step(steps_ + 1) ? &rerun_->replaced : recorded_;
  known->second
    = earlier ? std::ranges::contains(earlier->revisions(), revision) : revision <= revision_;
  if (known->second)
    out_.turn.add_revisions(revision);
  return known->second;
}

} // namespace touchline::actors
