// Refusing a command whose sender saw an earlier state of what it changes.
#pragma once

#include "messages/runtime/codec.hpp"
#include "messages/runtime/error.hpp"
#include "messages/runtime/text.hpp"

#include <concepts>
#include <cstdint>
#include <optional>
#include <string>

namespace touchline {

/// A revision for a value that does not count its changes: a hash of its content.
inline uint32_t content_revision(const google::protobuf::Message& value) {
  return static_cast<uint32_t>(content_hash(0, value));
}

/// Whether `message` has a revision and it is not the one that `current` returns. That is often a
/// hash, so it is computed only for a message that has a revision.
template <class Message, std::invocable Revision>
bool is_out_of_date(const Message& message, const Revision& current) {
  return message.has_revision() && message.revision() != current();
}

/// The refusal of such a message. `subject` begins the sentence: "This account".
inline refusal changed_since_seen(const phrase& subject) {
  return {CONFLICT, phrase("revision.out-of-date",
                           "{subject} has changed since you saw it. Check it and try again.",
                           {{"subject", subject}})};
}

/// CONFLICT if `message` is out of date. `subject` is a field_name, a phrase or a plain text.
template <class Message, std::invocable Revision, class Subject>
std::optional<refusal> check_seen_revision(const Message& message, const Revision& current,
                                           const Subject& subject) {
  if (!is_out_of_date(message, current))
    return std::nullopt;
  if constexpr (std::same_as<Subject, field_name>)
    return changed_since_seen(subject.to_phrase());
  else
    return changed_since_seen(subject);
}

} // namespace touchline
