#include "text/json_schema.hpp"

#include <utility>

namespace touchline::json_schema {

namespace {

json scalar(const char* type, const char* description) {
  json out{{"type", type}};
  if (description)
    out["description"] = description;
  return out;
}

} // namespace

json text(const char* description) {
  return scalar("string", description);
}

json number(const char* description) {
  return scalar("integer", description);
}

json flag(const char* description) {
  return scalar("boolean", description);
}

json list_of(json items) {
  return {{"type", "array"}, {"items", std::move(items)}};
}

json map_of(json values) {
  return {{"type", "object"}, {"additionalProperties", std::move(values)}};
}

json or_null(const char* type, const char* description) {
  return {{"type", json::array({type, "null"})}, {"description", description}};
}

json object_of(json fields, const std::set<std::string>& optional) {
  json required = json::array();
  for (auto& [name, schema] : fields.items())
    if (!optional.contains(name))
      required.push_back(name);
  return {{"type", "object"}, {"required", std::move(required)}, {"properties", std::move(fields)}};
}

json reference(const std::string& name) {
  return {{"$ref", "#/components/schemas/" + name}};
}

} // namespace touchline::json_schema
