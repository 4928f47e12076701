// Values that nobody may forget. In bytes what is absent is 0 or "no", so that a person who forgot
// one of them would have said something that he never meant; only what he wrote shows it.
#pragma once

#include "nodes/records/message_rules.hpp"

#include <nlohmann/json_fwd.hpp>

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace google::protobuf {
class Descriptor;
class Message;
} // namespace google::protobuf

namespace touchline::nodes {

/// Warnings about one message. The last one says so when there would be more.
inline constexpr size_t max_warnings = 10;

/// The fields that a message of this type always has when it is written.
std::span<const std::string_view> needed_fields(const google::protobuf::Descriptor& type);

/// Whether messages of this type, or messages in them, have such fields, or a mask.
bool may_need_fields(const google::protobuf::Descriptor& type);

/// The first of them that is missing in what somebody wrote for a message of this type, as JSON.
///
/// Protobuf's JSON printers omit zeros, and 0.1.0 accepted that. With `warnings`, an omitted number
/// in a type of 0.1.0 therefore counts as 0 and adds a sentence there, up to `max_warnings`.
std::optional<field_mistake> find_missing(const nlohmann::json& said,
                                          const google::protobuf::Descriptor& type,
                                          std::vector<std::string>* warnings = nullptr);

/// Fills the mask of a message (message_rules::mask_of) with the written fields of its parts,
/// unless the mask was written too.
void mask_written_fields(const nlohmann::json& said, google::protobuf::Message& message);

/// What was typed as FIELD=VALUE, with points between the parts of a field, as JSON.
nlohmann::json json_of_fields(const std::vector<std::string>& fields);

} // namespace touchline::nodes
