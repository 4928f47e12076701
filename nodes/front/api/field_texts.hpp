// Descriptions of fields, for the OpenAPI document.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include <span>
#include <string_view>

namespace google::protobuf {
class FieldDescriptor;
} // namespace google::protobuf

namespace touchline::front {

/// The description of all fields with one name.
struct written_text {
  std::string_view field;
  std::string_view text;
};

/// Looks a name up in a table that is sorted by name; empty if it is not there.
std::string_view text_in(std::span<const written_text> table, std::string_view name);

/// What a name means in the runtime's own messages and responses; empty if it is not used there.
std::string_view runtime_text_of_name(std::string_view name);

/// The comment on a field, or else the usual description for its name. The runtime's descriptions
/// do not apply to an application's fields.
std::string_view text_of_field(const google::protobuf::FieldDescriptor& field);

/// Gives each property of a hand-written schema that has no description the usual one.
void describe_properties(nlohmann::json& schema);

} // namespace touchline::front
