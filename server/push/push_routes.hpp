// The gateway's part of match alerts.
#pragma once

#include "nodes/front/api/custom_route.hpp"
#include "server/shared/gateway/league_services.hpp"

#include <cstdint>

namespace touchline::server {

/// New and renewed subscriptions in an hour, at each gateway.
inline constexpr uint32_t max_push_requests_per_ip_address = 120;
inline constexpr uint32_t max_push_requests_per_league = 2'000;

/// Turning alerts on and off. `services` must outlive the routes.
void add_push_routes(front::route_list& routes, league_services& services);

/// push.compose.
void add_push_query(application& app);

} // namespace touchline::server
