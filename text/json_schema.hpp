// Builds the JSON schemas with which hand-written routes describe their bodies.
#pragma once

#include <nlohmann/json.hpp>

#include <set>
#include <string>

namespace touchline::json_schema {

using nlohmann::json;

/// A string, an integer and a boolean. A property without a description gets the usual one for its
/// name (field_texts.hpp).
json text(const char* description = nullptr);
json number(const char* description = nullptr);
json flag(const char* description = nullptr);

/// An array.
json list_of(json items);

/// An object with arbitrary keys.
json map_of(json values);

/// A value of a JSON type, or null.
json or_null(const char* type, const char* description);

/// An object. All of its fields are required except those in `optional`.
json object_of(json fields, const std::set<std::string>& optional = {});

/// Refers to a named schema of the document.
json reference(const std::string& name);

} // namespace touchline::json_schema
