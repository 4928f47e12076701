// The schemas of bodies that are no messages of the catalogue, as OpenAPI 3.1 has them.
#pragma once

#include <nlohmann/json.hpp>

namespace touchline::front {

/// By name: "Problem", "Leagues", "Flow" … What they say is always there, except where a schema
/// does not require it.
nlohmann::json answer_schemas();

/// The field `warnings` of the reply to a command.
nlohmann::json warnings_schema();

} // namespace touchline::front
