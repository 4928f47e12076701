// The JSON schemas of Protobuf messages, for the OpenAPI document.
#pragma once

#include <google/protobuf/descriptor.h>
#include <nlohmann/json.hpp>

#include <map>
#include <set>
#include <string>

namespace touchline::front {

/// Collects the schemas of messages and of the messages in them.
class schema_set {
public:
  /// `out` is the document's object of named schemas, and outlives this.
  explicit schema_set(nlohmann::json& out) : out_{out} {}

  /// A reference to the schema of a message. Its name has the package only if the short name is
  /// taken.
  nlohmann::json of_message(const google::protobuf::Descriptor& type);

  /// An object with the fields of a message, except secrets and those in `without`.
  nlohmann::json of_fields(const google::protobuf::Descriptor& type,
                           const std::set<std::string>& without);

  /// The schema of a field, without its description.
  nlohmann::json of_field(const google::protobuf::FieldDescriptor& field);

private:
  nlohmann::json of_value(const google::protobuf::FieldDescriptor& field);

  nlohmann::json& out_;
  std::map<const google::protobuf::Descriptor*, std::string> names_;
};

} // namespace touchline::front
