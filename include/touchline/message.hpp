// Messages: what the build generates from a .proto file, and why a message is refused.
#pragma once

#include "touchline/errors.pb.h"
#include "touchline/phrase.hpp"

#include <google/protobuf/empty.pb.h>
#include <google/protobuf/message.h>

#include <cstddef>
#include <cstdint>
#include <new>
#include <span>
#include <string>
#include <string_view>

namespace touchline {

/// Why something was refused: a code for programs (touchline/errors.proto), a sentence for people.
struct refusal {
  ErrorCode code = INVALID_ARGUMENT;
  phrase text;
};

/// The messages that an entity handles.
template <class... Messages>
struct message_list {};

namespace detail {

/// The generated headers specialize this for each message with a `catalogue` option.
template <class Message>
struct message_traits {
  static constexpr uint32_t number = 0;
  using reply = google::protobuf::Empty;
};

template <class Message>
consteval uint32_t checked_number() {
  static_assert(message_traits<Message>::number != 0,
                "This type is not a catalogue message. Give it a (touchline.catalogue) option in "
                "its .proto file, and include the generated .hpp file, not the .pb.h file.");
  return message_traits<Message>::number;
}

/// How the runtime creates and copies a message without knowing its type.
struct message_type {
  std::size_t size = 0;
  const google::protobuf::Message* prototype = nullptr;
  void (*construct)(void* place) = nullptr;
  void (*copy)(void* place, const void* from) = nullptr;
};

template <class Message>
message_type type_of() {
  return {
    sizeof(Message), &Message::default_instance(), [](void* place) { new (place) Message; },
    [](void* place, const void* from) { new (place) Message(*static_cast<const Message*>(from)); }};
}

/// The comment on a field, by the field's full name: "bank.Deposit.cents".
struct field_comment {
  std::string_view field;
  std::string_view text;
};

} // namespace detail

/// The number of a message in the catalogue.
template <class Message>
inline constexpr uint32_t number_of = detail::checked_number<Message>();

/// The type that a message's `reply` option names; google::protobuf::Empty if it names none.
template <class Message>
using reply_of = typename detail::message_traits<Message>::reply;

/// The messages of an application. `touchline_catalogue(NAME FILE...)` in CMake generates the
/// function `NAME()` that returns it.
struct message_catalogue {
  std::span<const detail::message_type> types;
  /// The options of its .proto files, as one serialized google.protobuf.FileOptions.
  std::string_view file_options;
  /// Sorted by field.
  std::span<const detail::field_comment> comments;
};

} // namespace touchline
