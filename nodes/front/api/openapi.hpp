// The OpenAPI 3.1 document, made from the catalogue and the hand-written routes.
#pragma once

#include "nodes/front/api/custom_route.hpp"
#include "nodes/front/api/route_table.hpp"

#include <nlohmann/json.hpp>

#include <string>

namespace touchline::front {

/// Every route with its parameters, bodies and responses, and the schemas that they need. `version`
/// is the application's.
nlohmann::json openapi_document(const route_table& routes, const route_list& custom,
                                const std::string& version);

} // namespace touchline::front
