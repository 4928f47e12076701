#include "nodes/front/api/message_schemas.hpp"

#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/query_options.pb.h"
#include "nodes/front/api/field_texts.hpp"
#include "nodes/front/api/gateway_extension.hpp"
#include "nodes/records/needed_fields.hpp"
#include "text/json_schema.hpp"
#include "touchline/options.pb.h"

#include <algorithm>
#include <utility>

namespace touchline::front {

namespace {

using google::protobuf::Descriptor;
using google::protobuf::FieldDescriptor;
using nlohmann::json;

/// Without the package: "Order.Line".
std::string short_name_of(const Descriptor& type) {
  const auto& full = type.full_name();
  const auto& package = type.file()->package();
  return std::string{full.substr(package.empty() ? 0 : package.size() + 1)};
}

bool is_left_out(const FieldDescriptor& field) {
  return field.options().GetExtension(secret) || !policy().uses_field(field);
}

/// Of the roles it lists only those that the application offers.
json enum_schema(const google::protobuf::EnumDescriptor& type) {
  json names = json::array();
  for (int i = 0; i < type.value_count(); ++i) {
    const auto& value = *type.value(i);
    if (&type != Role_descriptor() || value.number() == ROLE_UNSPECIFIED
        || policy().find_role(value.number()))
      names.push_back(value.name());
  }
  return {{"type", "string"}, {"enum", std::move(names)}};
}

} // namespace

json schema_set::of_message(const Descriptor& type) {
  // Protobuf's JSON has special forms for its well-known types.
  if (type.file()->name() == "google/protobuf/wrappers.proto")
    return of_value(*type.field(0));
  switch (type.well_known_type()) {
    case Descriptor::WELLKNOWNTYPE_UNSPECIFIED:
      break;
    case Descriptor::WELLKNOWNTYPE_TIMESTAMP:
      return {{"type", "string"}, {"format", "date-time"}};
    case Descriptor::WELLKNOWNTYPE_DURATION:
    case Descriptor::WELLKNOWNTYPE_FIELDMASK:
      return json_schema::text();
    default:
      return json::object();
  }
  if (auto known = names_.find(&type); known != names_.end())
    return json_schema::reference(known->second);
  auto name = short_name_of(type);
  if (out_.contains(name))
    name = type.full_name();
  while (out_.contains(name))
    name += '_';
  // The name is taken before the fields are visited, because a type may contain itself.
  names_.emplace(&type, name);
  out_[name] = json::object();
  out_[name] = of_fields(type, {});
  return json_schema::reference(name);
}

json schema_set::of_fields(const Descriptor& type, const std::set<std::string>& without) {
  json properties = json::object();
  for (int i = 0; i < type.field_count(); ++i) {
    const auto& field = *type.field(i);
    if (without.contains(std::string{field.name()}) || is_left_out(field))
      continue;
    auto& property = properties[field.name()] = of_field(field);
    if (auto text = text_of_field(field); !text.empty())
      property["description"] = text;
    installed_gateway_extension().describe_field(field, property);
  }
  json out{{"type", "object"}, {"properties", std::move(properties)}};
  for (auto name : nodes::needed_fields(type))
    out["required"].push_back(name);
  return out;
}

json schema_set::of_field(const FieldDescriptor& field) {
  if (field.is_map())
    return json_schema::map_of(of_value(*field.message_type()->map_value()));
  if (field.is_repeated())
    return json_schema::list_of(of_value(field));
  auto out = of_value(field);
  if (!field.options().GetExtension(json_null))
    return out;
  if (!out.contains("type") || !out["type"].is_string())
    return {{"anyOf", json::array({std::move(out), {{"type", "null"}}})}};
  out["type"] = json::array({out["type"], "null"});
  return out;
}

json schema_set::of_value(const FieldDescriptor& field) {
  if (field.options().GetExtension(json_number))
    return {{"type", "integer"}};
  if (field.options().GetExtension(json_embedded))
    return field.message_type() ? of_field(*field.message_type()->field(0))
                                : json{{"type", "object"}};
  switch (field.cpp_type()) {
    case FieldDescriptor::CPPTYPE_INT32:
      return {{"type", "integer"}, {"format", "int32"}};
    case FieldDescriptor::CPPTYPE_UINT32:
      return {{"type", "integer"}, {"minimum", 0}};
    // Protobuf's mapping writes them as text and reads both.
    case FieldDescriptor::CPPTYPE_INT64:
    case FieldDescriptor::CPPTYPE_UINT64:
      return {{"type", json::array({"string", "integer"})}, {"format", "int64"}};
    case FieldDescriptor::CPPTYPE_BOOL:
      return {{"type", "boolean"}};
    case FieldDescriptor::CPPTYPE_FLOAT:
    case FieldDescriptor::CPPTYPE_DOUBLE:
      return {{"type", "number"}};
    case FieldDescriptor::CPPTYPE_ENUM:
      return enum_schema(*field.enum_type());
    case FieldDescriptor::CPPTYPE_MESSAGE:
      return of_message(*field.message_type());
    default:
      break;
  }
  return field.type() == FieldDescriptor::TYPE_BYTES
           ? json{{"type", "string"}, {"contentEncoding", "base64"}}
           : json{{"type", "string"}};
}

} // namespace touchline::front
