// The CAF type ids of the catalogue's messages.
#pragma once

#include "messages/runtime/inspect_protobuf.hpp"
#include "touchline/message.hpp"

#include <caf/type_id.hpp>

namespace touchline {

/// The CAF type id of a message is this plus its number. All other type ids are lower
/// (type_id_block.hpp). These ids stay within a process: the wire and the store carry the number.
inline constexpr caf::type_id_t before_first_message_id = caf::first_custom_type_id + 999;

template <class Message>
concept catalogue_message = detail::message_traits<Message>::number != 0;

} // namespace touchline

template <touchline::catalogue_message Message>
struct caf::type_id<Message> {
  static constexpr type_id_t value
    = touchline::before_first_message_id + touchline::number_of<Message>;
};
