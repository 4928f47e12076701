// Not part of the API: how a workflow's coroutines reach the runtime without their types.
#pragma once

#include "touchline/application.hpp"

#include <chrono>
#include <coroutine>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline::actors {

/// Something that a coroutine can wait for. It takes a signal only when it is polled, so a wait
/// that nobody awaits any more loses none.
struct pollable {
  virtual ~pollable() = default;
  virtual bool poll() = 0;
};

/// Gets its value when a call ends or a timer fires.
using step_result = std::shared_ptr<std::optional<call_result>>;

/// A message that a workflow has taken. The one that started it has the index 0.
struct workflow_request {
  size_t index = 0;
  std::string body;
  std::string account;
};

/// A child workflow, with its number among those of its parent.
struct started_child {
  size_t number = 0;
  step_result result;
};

/// One execution of a workflow's function. touchline/workflow.hpp documents the operations.
class workflow_context {
public:
  virtual ~workflow_context() = default;

  /// The one whose code runs on this thread. Throws if there is none.
  static workflow_context& current();

  virtual void suspend(std::coroutine_handle<> coroutine, std::shared_ptr<pollable> until) = 0;
  /// Called while an exception leaves a coroutine.
  virtual void note_exception() = 0;
  /// False for the coroutine that has called `fail`, whose callers must not continue.
  virtual bool may_return() const = 0;

  virtual step_result call(outgoing_message message,
                           std::optional<std::chrono::milliseconds> timeout)
    = 0;
  virtual void send(outgoing_message message) = 0;
  /// `signal` is 0 for a sleep.
  virtual step_result wait(uint32_t signal, std::chrono::milliseconds timeout) = 0;
  virtual step_result wait_irreversibly(std::chrono::milliseconds time) = 0;
  virtual std::optional<workflow_request> take_signal(uint32_t number) = 0;
  /// `reply` is null for a refusal.
  virtual void answer(size_t request, refusal outcome, const google::protobuf::Message* reply) = 0;

  virtual started_child start_child(outgoing_message start, bool is_detached) = 0;
  virtual void cancel_child(size_t number) = 0;

  /// Returns the number of the compensation.
  virtual size_t compensate(outgoing_message message) = 0;
  virtual step_result run_compensation(size_t number, outgoing_message message) = 0;
  virtual void dismiss_compensation(size_t number) = 0;
  virtual void on_failure(std::function<void(const refusal&)> update) = 0;
  virtual void commit() = 0;
  virtual void fail(refusal why) = 0;
  virtual void restart(outgoing_message start) = 0;
  virtual bool since(uint32_t revision) = 0;
  virtual uint64_t random_bits() = 0;

  virtual google::protobuf::Message& status() = 0;
  virtual std::string key() const = 0;
  virtual const std::string& account() const = 0;
  virtual int64_t now_ms() const = 0;
};

/// A workflow's function, running.
struct started_workflow {
  /// What the function's first parameter refers to.
  std::shared_ptr<void> handle;
  std::shared_ptr<pollable> end;
};

struct workflow_definition {
  /// If it is empty, `kind_of_workflow` takes it from the receiver of `start_type`.
  std::string kind;
  /// The number of the message that starts it.
  uint32_t start = 0;
  const google::protobuf::Descriptor* start_type = nullptr;
  const google::protobuf::Message* status = nullptr;
  workflow_options options;
  std::function<started_workflow(workflow_context&, const std::string& start)> run;
  /// Its calls also wait when the receiver's handler refuses them with OVERLOADED.
  bool is_workflow_for = false;
};

/// Its `handles` are filled in when the application is installed.
entity_kind kind_of_workflow(workflow_definition definition);

} // namespace touchline::actors

namespace touchline::detail {

std::string uuid_of(uint64_t high, uint64_t low);

/// A number from 0 to `highest`, each as likely as the others.
uint64_t random_up_to(actors::workflow_context& workflow, uint64_t highest);

} // namespace touchline::detail
