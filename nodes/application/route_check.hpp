// Finds mistakes in the declaration of a route. The gateway finds conflicts between routes.
#pragma once

#include "touchline/route.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

/// The first mistake, and how to correct it.
std::optional<std::string> check_route(const detail::route_definition& route);

} // namespace touchline::nodes
