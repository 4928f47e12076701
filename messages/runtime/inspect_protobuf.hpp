// How CAF carries Protobuf messages: as their own bytes, so that nodes of two versions understand
// each other.
#pragma once

#include <caf/error.hpp>
#include <caf/sec.hpp>

#include <google/protobuf/message_lite.h>

#include <concepts>
#include <string>

namespace touchline {

/// Saves and loads a Protobuf message as its serialized bytes. Loading fails on bytes that are not
/// such a message.
template <class Inspector, class Message>
bool inspect_bytes(Inspector& f, Message& x) {
  if constexpr (Inspector::is_loading) {
    std::string bytes;
    if (!f.apply(bytes))
      return false;
    if (x.ParseFromString(bytes))
      return true;
    f.emplace_error(caf::sec::conversion_failed, "the message type is not in the catalogue");
    return false;
  } else {
    auto bytes = x.SerializeAsString();
    return f.apply(bytes);
  }
}

/// What CAF finds for any Protobuf message of this namespace.
template <class Inspector, std::derived_from<google::protobuf::MessageLite> Message>
bool inspect(Inspector& f, Message& x) {
  return inspect_bytes(f, x);
}

} // namespace touchline
