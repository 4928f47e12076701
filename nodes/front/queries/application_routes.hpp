// Turns what `application::route` declares into routes of the gateway.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"

#include <optional>
#include <string>

namespace touchline::front {

/// Why a route cannot be added after these: one of them would hide it, or has its name.
std::optional<std::string> find_route_clash(const route_list& routes,
                                            const touchline::detail::route_definition& added);

/// Adds the installed application's routes, and returns the first mistake.
std::optional<std::string> add_application_routes(route_list& routes, gateway& services,
                                                  gateway_hooks& hooks);

} // namespace touchline::front
