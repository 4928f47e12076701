// The gateway's part of match alerts.
#pragma once

#include "server/shared/gateway/league_services.hpp"

#include <atomic>
#include <cstdint>

namespace touchline::server {

/// New and renewed subscriptions in an hour, at each gateway.
inline constexpr uint32_t max_push_requests_per_ip_address = 120;
inline constexpr uint32_t max_push_requests_per_league = 2'000;

/// Counts the devices that got no match alerts, because their league or IP address had too many.
struct push_refusals {
  std::atomic<uint64_t> by_league = 0;
  std::atomic<uint64_t> by_network = 0;
};

/// Turning alerts on and off, and the services that they need, which include `push_refusals`.
void add_push_routes(application& app);
void start_push(league_services& services);

/// The server's public key, which is answered without a thread. `services` must outlive the route.
void add_push_key_route(front::route_list& routes, league_services& services);

/// push.compose.
void add_push_query(application& app);

} // namespace touchline::server
