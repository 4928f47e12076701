// What a workflow's operations return: signals, children and compensations.
#pragma once

#include "touchline/task.hpp"

#include <cstddef>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <utility>
#include <variant>

namespace touchline {

namespace detail {

template <class Message>
task<result_of_call<Message>> task_of_call(actors::step_result call) {
  return polled_task<result_of_call<Message>>([step = std::move(call)] {
    const auto& result = *step;
    return result ? std::optional{result->template parsed<Message>()} : std::nullopt;
  });
}

/// A task that is made from temporary tasks. In a statement with `co_await`, GCC 16 evaluates the
/// temporaries of both branches of `?:`, which would start the steps of both. Each call has its own
/// `Site`, so such branches do not compile, and the error shows this name.
template <class T, class Site>
class use_if_instead_of_conditional_operator : public task<T> {
public:
  explicit use_if_instead_of_conditional_operator(const task<T>& made) : task<T>{made} {}
  using task<T>::operator=;
};

template <class Site, class T>
use_if_instead_of_conditional_operator<T, Site> from_temporaries(const task<T>& made) {
  return use_if_instead_of_conditional_operator<T, Site>{made};
}

template <class... Arguments>
concept has_temporary = (!std::is_lvalue_reference_v<Arguments> || ...);

inline task<> endless_task() {
  return polled_task<void>([] { return std::optional<std::monostate>{}; });
}

} // namespace detail

/// A signal, or nothing after a timeout. The sender of a SYNCHRONOUS one waits until it is
/// answered, or the workflow ends.
template <class Message>
class received {
public:
  received() = default;

  /// For the runtime.
  explicit received(actors::workflow_request request)
    : index_{request.index},
      account_{std::move(request.account)} {
    message_.ParseFromString(request.body);
  }

  explicit operator bool() const noexcept { return index_ != 0; }

  /// These throw after a timeout.
  const Message& operator*() const { return checked().message_; }
  const Message* operator->() const { return &checked().message_; }

  /// The account that sent it; empty if nobody was signed in.
  const std::string& account() const noexcept { return account_; }

  void answer(const reply_of<Message>& reply = {}) const {
    actors::workflow_context::current().answer(checked().index_, {OK, {}}, &reply);
  }

  /// Refuses the signal. The workflow continues.
  void refuse(refusal why) const {
    actors::workflow_context::current().answer(checked().index_, std::move(why), nullptr);
  }
  void refuse(ErrorCode code, phrase text) const { refuse(refusal{code, std::move(text)}); }

private:
  const received& checked() const {
    if (index_ == 0)
      throw std::logic_error{"A signal is used although waiting for it timed out."};
    return *this;
  }

  size_t index_ = 0;
  Message message_;
  std::string account_;
};

/// A workflow that another one has started with `Message`. It is a task that ends when the child
/// has ended, including its compensations. The result is the child's failure, or else its final
/// status. If the message's reply is of another type, the result is the child's answer.
template <class Message>
class child_workflow : public task<result_of_call<Message>> {
public:
  /// For the runtime.
  explicit child_workflow(actors::started_child child)
    : task<result_of_call<Message>>{detail::task_of_call<Message>(std::move(child.result))},
      number_{child.number} {}

  /// Asks the child to cancel. Nothing happens if it has ended or committed, so await its result.
  void cancel() const { actors::workflow_context::current().cancel_child(number_); }

private:
  size_t number_;
};

/// A compensation that a workflow has added. Dropping the handle leaves it in place.
template <class Message>
class compensation_handle {
public:
  /// For the runtime.
  compensation_handle(size_t number, outgoing_message message)
    : number_{number},
      message_{std::move(message)} {}

  /// Calls the compensation now, without a timeout. It is then withdrawn, unless it is refused in a
  /// way that would pause the workflow. Only after a refusal does another `run` call it again.
  task<result_of_call<Message>> run() const {
    if (auto& call = *last_call_; !call || (*call && (*call)->outcome.code != OK))
      call = actors::workflow_context::current().run_compensation(number_, message_);
    return detail::task_of_call<Message>(*last_call_);
  }

  /// Withdraws the compensation without calling it.
  void dismiss() const { actors::workflow_context::current().dismiss_compensation(number_); }

private:
  size_t number_;
  outgoing_message message_;
  std::shared_ptr<actors::step_result> last_call_ = std::make_shared<actors::step_result>();
};

} // namespace touchline
