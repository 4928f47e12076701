// The readable trace of a test.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "touchline/detail/entity_adapter.hpp"

#include <deque>
#include <string>
#include <string_view>

namespace touchline::simulated {

/// Older lines are dropped.
inline constexpr size_t max_trace_lines = 10'000;

class event_log {
public:
  explicit event_log(const actors::clock& calendar) : calendar_{calendar} {}

  void add(const std::string& line);
  std::string text(std::string_view containing) const;

private:
  const actors::clock& calendar_;
  std::deque<std::string> lines_;
  uint64_t dropped_ = 0;
};

/// `account.open {account: "ann"}`, without secret fields.
std::string show_message(uint32_t number, const google::protobuf::Message& body);

/// The reply to message `number`, or its refusal.
std::string show_outcome(uint32_t number, const refusal& outcome, const std::string& reply);

/// What a decision of `entity` does.
std::string show_decision(const actors::entity& entity, const actors::encoded_decision& decided);

} // namespace touchline::simulated
