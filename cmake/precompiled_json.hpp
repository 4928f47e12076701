// JSON as a precompiled header has it: with its parser and writer instantiated, which would take
// half a second in each source.
#pragma once

#include <nlohmann/json.hpp>

#include <string>

namespace touchline::precompiled {

inline std::string instantiate_json(const std::string& text) {
  return nlohmann::json{{"x", nlohmann::json::parse(text)["x"]}}.dump()
         + nlohmann::ordered_json{{"x", nlohmann::ordered_json::parse(text)["x"]}}.dump();
}

} // namespace touchline::precompiled
