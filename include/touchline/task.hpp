// What a workflow can `co_await`: a call, a sleep, a signal, or one of its own coroutines.
#pragma once

// GCC 12 runs both branches of `co_await (a ? b : c)`, without a warning.
#if defined(__GNUC__) && !defined(__clang__) && __GNUC__ < 16
#error "Older versions of GCC can miscompile co_await. Build with GCC 16 or later."
#endif

#include "touchline/detail/workflow_context.hpp"

#include <coroutine>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

namespace touchline {

template <class T = void>
class task;

namespace detail {

/// How `all` and `any` represent the result of a `task<T>`.
template <class T>
using task_value = std::conditional_t<std::is_void_v<T>, std::monostate, T>;

template <class T>
struct task_state final : actors::pollable {
  bool poll() override {
    if (source)
      value = source();
    if (value)
      source = nullptr;
    return value.has_value();
  }

  std::optional<task_value<T>> value;
  /// Empty for a coroutine, which sets the value when it returns.
  std::function<std::optional<task_value<T>>()> source;
};

template <class T>
class task_awaiter {
public:
  explicit task_awaiter(std::shared_ptr<task_state<T>> state) : state_{std::move(state)} {}

  bool await_ready() const { return state_->poll(); }
  void await_suspend(std::coroutine_handle<> coroutine) const {
    actors::workflow_context::current().suspend(coroutine, state_);
  }
  T await_resume() const { return static_cast<T>(*state_->value); }

private:
  std::shared_ptr<task_state<T>> state_;
};

template <class T>
class promise_base {
public:
  task<T> get_return_object() const { return task<T>{state_}; }
  std::suspend_never initial_suspend() const noexcept { return {}; }
  std::suspend_never final_suspend() const noexcept { return {}; }
  void unhandled_exception() const { actors::workflow_context::current().note_exception(); }

  /// Only tasks can be awaited, because nothing else can be replayed.
  template <class Result>
  task_awaiter<Result> await_transform(const task<Result>& awaited) const {
    return task_awaiter<Result>{awaited.state()};
  }

protected:
  void set(task_value<T> value) {
    if (actors::workflow_context::current().may_return())
      state_->value = std::move(value);
  }

private:
  std::shared_ptr<task_state<T>> state_ = std::make_shared<task_state<T>>();
};

// The constructors keep these from being aggregates, which the coroutine's arguments would fill.
template <class T>
struct task_promise : promise_base<T> {
  task_promise() = default;
  void return_value(T value) { this->set(std::move(value)); }
};

template <>
struct task_promise<void> : promise_base<void> {
  task_promise() = default;
  void return_void() { set({}); }
};

/// A task that ends when `source` first returns a value.
template <class T, class Source>
task<T> polled_task(Source source) {
  auto state = std::make_shared<task_state<T>>();
  state->source = std::move(source);
  return task<T>{std::move(state)};
}

} // namespace detail

/// Work that has begun. Copies refer to the same work, and can be awaited any number of times. A
/// coroutine that returns a task runs beside its caller, so it should take its arguments by value.
template <class T>
class [[nodiscard]] task {
public:
  using promise_type = detail::task_promise<T>;

  /// For the runtime.
  explicit task(std::shared_ptr<detail::task_state<T>> state) : state_{std::move(state)} {}
  const std::shared_ptr<detail::task_state<T>>& state() const noexcept { return state_; }

private:
  std::shared_ptr<detail::task_state<T>> state_;
};

} // namespace touchline
