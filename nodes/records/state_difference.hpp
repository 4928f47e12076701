// The fields in which two states of an entity differ.
#pragma once

#include <google/protobuf/message.h>

#include <map>
#include <string>

namespace touchline::nodes {

/// By path, such as "order.line.seat", without indexes or keys. The value is "3 -> 9" for the first
/// difference in a number, and otherwise empty, because text can be personal or secret.
using field_differences = std::map<std::string, std::string>;

/// Both messages have the same type.
field_differences differences_between(const google::protobuf::Message& before,
                                      const google::protobuf::Message& after);

} // namespace touchline::nodes
