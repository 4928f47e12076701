// What fields are, in words, for the OpenAPI document.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include <span>
#include <string_view>

namespace google::protobuf {
class FieldDescriptor;
} // namespace google::protobuf

namespace touchline::front {

/// The comment on a field of a .proto file: "touchline.Fixture.number".
struct written_text {
  std::string_view field;
  std::string_view text;
};

/// What a field of a message is: its comment, or what fields of its name are.
std::string_view text_of_field(const google::protobuf::FieldDescriptor& field);

/// What fields of a name are everywhere; empty when the name says nothing.
std::string_view text_of_name(std::string_view name);

/// Describes every property of a schema that says nothing of itself.
void describe_properties(nlohmann::json& schema);

} // namespace touchline::front
