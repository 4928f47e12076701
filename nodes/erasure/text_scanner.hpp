// Looks at the texts of an encoded message without parsing it, which is many times faster.
#pragma once

#include "messages/runtime/personal_fields.hpp"

#include <cstdint>
#include <functional>
#include <string_view>

namespace touchline::nodes {

/// Whether a field of this class can identify, describe or mention a person.
inline bool may_be_personal(Personal kind) {
  return kind != NOT_PERSONAL && kind != PERSON_GROUP;
}

/// Whether messages of this type count when a stream's parts are numbered. IDs are made from those
/// numbers and can be stored, so a type that gains its first text field must not start to count.
bool is_numbered_part(const google::protobuf::Descriptor& type);

using text_test = std::function<bool(Personal kind, std::string_view text)>;

struct scan_result {
  /// A text passed the test, or the scan cannot tell: the bytes are not valid, or have an unknown
  /// field or an embedded message.
  bool needs_parsing = false;
  /// The number of numbered parts. Incomplete if `needs_parsing` is set.
  uint64_t parts = 0;
};

/// Tests the texts of a message and of all messages within it, until one passes.
scan_result scan_texts(const google::protobuf::Descriptor& type, std::string_view bytes,
                       const text_test& test);

} // namespace touchline::nodes
