// Refusing a command whose sender saw an earlier state of what it changes.
#pragma once

#include "messages/runtime/codec.hpp"
#include "messages/runtime/error.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace touchline {

/// A revision for a value that does not count its changes: a hash of its content.
inline uint32_t content_revision(const google::protobuf::Message& value) {
  return static_cast<uint32_t>(content_hash(0, value));
}

/// CONFLICT if `message` has a revision and it is not the `current` one. `what` begins the
/// sentence: "The squad of Ash Town".
template <class Message>
std::optional<refusal> check_seen_revision(const Message& message, uint32_t current,
                                           const std::string& what) {
  if (!message.has_revision() || message.revision() == current)
    return std::nullopt;
  return refusal{CONFLICT, what + " has changed since you saw it. Check it and try again."};
}

} // namespace touchline
