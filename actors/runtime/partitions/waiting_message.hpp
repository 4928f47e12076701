// A message that a partition has accepted, and the caller that waits for its answer.
#pragma once

#include "actors/runtime/local_messages.hpp"
#include "messages/runtime/catalogue.hpp"

#include <caf/response_promise.hpp>

#include <chrono>
#include <memory>
#include <string>
#include <utility>

namespace touchline::actors {

/// Whether the catalogue's message with this number is a read.
inline bool is_read_message(uint32_t number) {
  return catalogue_data::find(number)->mode == message_mode::read;
}

/// An answer that has only a code and a text.
inline answer plain_answer(const std::string& id, const refusal& why, uint64_t position = 0) {
  return {id, why.code, why.text, {}, position, false};
}

/// A client or gateway that waits for an answer.
struct outside_caller {
  caf::response_promise promise;
  /// From the message's header. The answer repeats it.
  uint64_t request = 0;

  void answer_with(answer reply) {
    reply.request = request;
    promise.deliver(std::move(reply));
  }
  void refuse(const std::string& id, const refusal& why) { answer_with(plain_answer(id, why)); }
};

/// A message that its entity has not finished.
struct waiting_message {
  caf::message content;
  /// Its promise is pending if a caller waits for the answer.
  outside_caller from;
  bool from_outside = false;
  uint32_t attempts = 0;
  /// Why the last attempt failed.
  std::string error;
  std::chrono::steady_clock::time_point arrived = std::chrono::steady_clock::now();
  /// It becomes a dead letter without another attempt.
  bool is_hopeless = false;
  /// The call in the outbox that this message ends, because its receiver is deleted.
  std::shared_ptr<const acknowledgement> dropped_call = {};

  const header& head() const { return content.get_as<header>(0); }
};

} // namespace touchline::actors
