// The hand-written routes that every application has. The arguments must outlive the routes.
#pragma once

#include "nodes/front/accounts/first_account.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "nodes/front/events/event_hub.hpp"

namespace touchline::front {

class webhook_sender;

/// /livez, /readyz and /metrics.
void add_health_routes(route_list& routes, gateway& services, gateway_hooks& hooks,
                       const event_hub& events, const webhook_sender& webhooks);

/// /v1/cluster/...
void add_cluster_routes(route_list& routes, gateway& services);

/// /v1/flows/{id}.
void add_flow_routes(route_list& routes, gateway& services, gateway_hooks& hooks);

/// The list of accounts, and the first account.
void add_account_routes(route_list& routes, gateway& services, first_account& first);

/// POST /v1/tokens.
void add_sign_in_routes(route_list& routes, gateway& services);

/// /v1/events.
void add_event_routes(route_list& routes, gateway& services, gateway_hooks& hooks,
                      event_hub& events);

/// The files of `page_files()`.
void add_page_routes(route_list& routes);

} // namespace touchline::front
