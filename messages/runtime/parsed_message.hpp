// A message from the wire, parsed directly into the CAF message that will carry it.
#pragma once

#include "messages/runtime/catalogue.hpp"
#include "messages/runtime/header.hpp"

#include <caf/message.hpp>

#include <optional>
#include <string_view>

namespace google::protobuf {
class Message;
} // namespace google::protobuf

namespace touchline {

/// The same as `parse_message` followed by `to_caf_message`, without the copy.
class parsed_message {
public:
  /// Nothing for bytes that are not such a message.
  static std::optional<parsed_message> parse(const message_info& info, std::string_view bytes);

  google::protobuf::Message& body();

  /// Returns `(head, body)`.
  caf::message with_header(header head) &&;

private:
  explicit parsed_message(caf::message content) : content_{std::move(content)} {}

  caf::message content_;
};

} // namespace touchline
