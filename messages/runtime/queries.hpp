// Tells queries from the messages that entities handle.
#pragma once

#include "messages/runtime/catalogue.hpp"

namespace touchline {

/// Whether a function in the gateway answers the message. Its receiver is the context "front"
/// without a key, so it has no address.
inline bool is_query(const message_info& info) {
  return !info.receivers.empty() && info.receivers.front().key_template.empty();
}

} // namespace touchline
