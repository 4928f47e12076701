// Messages, replies and refusals that are stored inside other messages.
#pragma once

#include "messages/runtime/calls.hpp"
#include "touchline/detail/entity_adapter.hpp"

#include <memory>
#include <string>

namespace touchline {

/// Parses the reply to message `number`; null if it has none, or the bytes are not one.
std::unique_ptr<google::protobuf::Message> parse_reply(uint32_t number, const std::string& bytes);

/// Null if this program does not know the message, or the bytes are not one.
std::unique_ptr<google::protobuf::Message> parse_payload(const Payload& payload);

Payload message_payload(uint32_t number, const google::protobuf::Message& body);
Payload reply_payload(uint32_t number, std::string bytes);

/// HANDLER_FAILED for a code that this program does not know.
ErrorCode stored_code(uint32_t code);

/// The stored form of a call's result, without its tag, and back.
CallOutcome to_outcome(const actors::call_result& result);
actors::call_result to_result(const CallOutcome& outcome);

/// Longer error texts of calls and workflows are cut.
inline constexpr size_t max_stored_text_bytes = 4'000;

/// An error text as valid UTF-8 of limited length. It may quote whatever another service sent, and
/// Protobuf could not read a record with an invalid string.
std::string storable_text(std::string text);

/// Fills in the fields with which a message names a receiver of any kind.
template <class Message>
Message addressed_to(const std::string& address) {
  const auto slash = address.find('/');
  Message message;
  message.set_kind(address.substr(0, slash));
  message.set_key(address.substr(slash + 1));
  return message;
}

/// The message that ends a call of `caller`.
EntityReply reply_message(const std::string& caller, uint64_t call,
                          const actors::call_result& result);

} // namespace touchline
