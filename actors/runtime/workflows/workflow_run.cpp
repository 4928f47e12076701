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

/// `before` is the number of steps of the earlier turns.
std::string turn_difference(const WorkflowTurn& recorded, const WorkflowTurn& now,
                            uint32_t before) {
  const auto shared = std::min(recorded.steps_size(), now.steps_size());
  int same = 0;
  while (same < shared && is_same_step(recorded.steps(same), now.steps(same)))
    ++same;
  const auto step = before + static_cast<uint32_t>(same);
  if (same < std::max(recorded.steps_size(), now.steps_size()) || recorded.stage() != now.stage())
    return fmt::format("Step {} is {} in the journal, but {} in this program.", step + 1,
                       describe_step(recorded, same), describe_step(now, same));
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

refusal workflow_has_ended(const std::string& address) {
  return {CONFLICT, "The workflow " + address + " has ended."};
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
  if (!error_.empty())
    return tl::unexpected{error_};
  *out_.turn.mutable_input() = input;
  journal_bytes_ += out_.turn.ByteSizeLong();
  if (is_running() && out_.turn.steps_size() > 0
      && (steps_ - steps_before_restart_ > max_workflow_steps
          || journal_bytes_ - signal_bytes_ > max_workflow_journal_bytes))
    return tl::unexpected{
      fmt::format("Its journal would exceed {} steps or {} MiB. Deploy a version "
                  "that calls `restart` at this step.",
                  max_workflow_steps, max_workflow_journal_bytes >> 20U)};
  // One timer is kept for the deadline.
  if (timers_.size() >= max_timers || calls_.size() > max_open_calls)
    return tl::unexpected{fmt::format(
      "It would wait for more than {} timers or {} calls at once. Start them in batches.",
      max_timers - 1, max_open_calls)};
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
      // A loaded file's replies were checked as the type that they claim to be.
      if (const auto called = called_messages_.extract(input.step());
          called && !input.outcome().reply().body().empty()
          && called.mapped() != input.outcome().reply().number())
        throw std::logic_error{"A call has the reply to another type of message."};
      if (const auto ended = calls_.extract(input.step()); ended && ended.mapped()) {
        *ended.mapped() = to_result(input.outcome());
        --awaited_calls_;
      }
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
    if (is_needed == (timer.due_ms != 0))
      out_.timers.push_back(
        {std::to_string(step), std::exchange(timer.due_ms, 0), is_needed && timer.is_irreversible});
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
  WorkflowStep step;
  step.set_kind(kind);
  step.set_message(number);
  if (body && !info_of_step(number).is_effect)
    step.set_to(
      storable_text(catalogue_data::first_address_of(info_of_step(number), *body).value_or("")));
  *out_.turn.add_steps() = std::move(step);
  return ++steps_;
}

void workflow_run::make_call(planned_call planned) {
  auto& message = planned.message;
  const auto step = add_step(planned.result ? WorkflowStep::CALL : WorkflowStep::SEND,
                             message.number, message.body.get());
  called_messages_.emplace(step, message.number);
  auto tag = std::to_string(step);
  if (planned.first_step != 0)
    tag += '/' + std::to_string(planned.first_step);
  message.call
    = std::make_shared<const call_options>(call_options{std::move(tag), planned.timeout});
  out_.messages.push_back(std::move(message));
  awaited_calls_ += planned.result ? 1U : 0U;
  calls_.emplace(step, std::move(planned.result));
}

step_result workflow_run::call(outgoing_message message,
                               std::optional<std::chrono::milliseconds> timeout) {
  auto result = std::make_shared<step_result::element_type>();
  if (!is_running())
    return result;
  if (cancellation_)
    postponed_.push_back({std::move(message), timeout, result});
  else
    make_call({std::move(message), timeout, result});
  return result;
}

/// The result of an effect is tracked, so that the workflow does not expire before it.
void workflow_run::send(outgoing_message message) {
  if (is_winding_down_)
    return;
  if (info_of_step(message.number).is_effect)
    return make_call({std::move(message), no_timeout, nullptr});
  add_step(WorkflowStep::SEND, message.number, message.body.get());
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
    timers_.emplace(step, step_timer{result, std::max<int64_t>(now_ms_ + *delay_ms, 1)});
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
  known->second
    = recorded_
        ? std::count(recorded_->revisions().begin(), recorded_->revisions().end(), revision) > 0
        : revision <= revision_;
  if (known->second)
    out_.turn.add_revisions(revision);
  return known->second;
}

} // namespace touchline::actors
