// Finds out who sends a request, and enforces the permission of a hand-written route.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"

#include <functional>

namespace touchline::front {

/// Applies the rate limit and sets `x->holder`, then calls `then`; otherwise refuses the exchange.
/// With public reads, or if the hooks admit them, a visitor who reads is a VIEWER without an
/// account.
void authenticate(gateway& services, gateway_hooks& hooks, const shared_exchange& x,
                  std::function<void()> then);

/// Calls the route's handler if the caller has its permission; otherwise refuses the exchange.
void authorize(gateway& services, gateway_hooks& hooks, const shared_exchange& x,
               const custom_route& route);

/// Checks the credentials of an authenticated request again; empty for a visitor.
grant_source grant_source_of(gateway& services, gateway_hooks& hooks, const exchange& x);

} // namespace touchline::front
