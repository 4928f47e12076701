// Descriptions of the league's fields that have no comment, for the OpenAPI document.
#pragma once

#include <string_view>

namespace touchline::server {

/// What fields with this name mean in the league's API; empty if the name does not say.
std::string_view league_text_of_name(std::string_view name);

} // namespace touchline::server
