// Fills in the pattern of a phrase. The page does the same in web/components/phrase_format.js.
#pragma once

#include <nlohmann/json.hpp>

#include <map>
#include <string>

namespace touchline {

/// The text of {"code": .., "pattern": .., "parameters": {..}}. `patterns` replace the English
/// ones, by code. A placeholder without a parameter is left as it is.
std::string format_phrase(const nlohmann::json& what,
                          const std::map<std::string, std::string>& patterns = {});

} // namespace touchline
