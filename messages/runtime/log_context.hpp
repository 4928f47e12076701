// What a thread is working on, so that its log lines can name their flow and trace.
#pragma once

#include "messages/runtime/trace_context.hpp"
#include "touchline/header.hpp"

#include <string>
#include <string_view>
#include <utility>

namespace touchline {

/// While it lives, the lines that its thread logs belong to a flow, a trace, or both.
class log_context {
public:
  /// `traceparent` names the span that is in progress. Either may be empty.
  explicit log_context(std::string correlation, std::string traceparent = {})
    : correlation_{std::move(correlation)},
      traceparent_{std::move(traceparent)} {}

  /// For the handling of a message. Nothing is copied, so the header must outlive this.
  explicit log_context(const header& handled) noexcept : handled_{&handled} {}

  log_context(const log_context&) = delete;
  log_context& operator=(const log_context&) = delete;
  ~log_context() { current() = before_; }

  /// The correlation id of the flow; empty for none.
  static std::string_view correlation() {
    const auto* x = current();
    if (x == nullptr)
      return {};
    return x->handled_ != nullptr ? x->handled_->correlation : x->correlation_;
  }

  /// The trace and span that are in progress; empty for none.
  static std::string traceparent() {
    const auto* x = current();
    if (x == nullptr)
      return {};
    const auto* head = x->handled_;
    return head != nullptr ? traceparent_after(head->traceparent, head->message_id(), head->to)
                           : x->traceparent_;
  }

private:
  static const log_context*& current() noexcept {
    thread_local const log_context* innermost = nullptr;
    return innermost;
  }

  std::string correlation_;
  std::string traceparent_;
  const header* handled_ = nullptr;
  const log_context* before_ = std::exchange(current(), this);
};

/// While it lives, the lines that its thread logs are not sent to a collector.
class local_logging {
public:
  local_logging() = default;
  local_logging(const local_logging&) = delete;
  local_logging& operator=(const local_logging&) = delete;
  ~local_logging() { flag() = before_; }

  static bool is_active() noexcept { return flag(); }

private:
  static bool& flag() noexcept {
    thread_local bool value = false;
    return value;
  }

  bool before_ = std::exchange(flag(), true);
};

} // namespace touchline
