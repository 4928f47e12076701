// What makes a Protobuf message one of the catalogue: its number, and the CAF type id that follows
// from it. The headers that the build makes of the catalogue's files, messages/teams.hpp and its
// like, say it of each message.
#pragma once

#include "messages/runtime/inspect_protobuf.hpp"

#include <caf/type_id.hpp>

#include <cstdint>
#include <limits>

namespace touchline {

template <class... Ts>
struct message_list {};

/// Known for the messages of the headers that were included: for another one the compiler stops.
template <class Message>
struct message_number;

/// The number of a message in the catalogue.
template <class Message>
inline constexpr uint32_t number_of = message_number<Message>::value;

/// The CAF type id of a message is this plus its number. All other type ids are lower
/// (type_id_block.hpp). These ids stay within a process: the wire and the store carry the number.
inline constexpr caf::type_id_t before_first_message_id = caf::first_custom_type_id + 999;

/// The highest number that CAF's 16-bit type ids leave for a message.
inline constexpr uint32_t max_message_number
  = std::numeric_limits<caf::type_id_t>::max() - 1 - before_first_message_id;

} // namespace touchline

/// Gives a message its number and its CAF type id, which CAF's own macros could only count out.
#define TOUCHLINE_MESSAGE(name, number)                                                            \
  static_assert((number) <= touchline::max_message_number,                                         \
                "The number of " #name " is too high.");                                           \
  template <>                                                                                      \
  struct touchline::message_number<touchline::name> {                                              \
    static constexpr uint32_t value = number;                                                      \
  };                                                                                               \
  template <>                                                                                      \
  struct caf::type_id<touchline::name> {                                                           \
    static constexpr type_id_t value = touchline::before_first_message_id + number;                \
  };                                                                                               \
  template <>                                                                                      \
  struct caf::type_name<touchline::name> {                                                         \
    static constexpr string_view value = "touchline::" #name;                                      \
  };
