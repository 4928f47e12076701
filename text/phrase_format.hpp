// Fills in the pattern of a phrase. The page does the same in web/components/phrase_format.js.
#pragma once

#include <nlohmann/json.hpp>

#include <map>
#include <string>

namespace touchline {

/// The English text of {"code": .., "pattern": .., "parameters": {..}}. A placeholder without a
/// parameter is left as it is.
std::string format_phrase(const nlohmann::json& what);

/// The same for an email or a page: `patterns` replace the English ones, by code, and right-to-left
/// parameters are `isolated`.
std::string display_phrase(const nlohmann::json& what,
                           const std::map<std::string, std::string>& patterns);

} // namespace touchline
