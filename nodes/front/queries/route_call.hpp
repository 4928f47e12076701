// Runs an application's route on its query pool: the function, and then each chunk of its stream.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "touchline/route.hpp"

namespace touchline::front {

/// Responds to an exchange whose caller has the route's permission. `queue` is the one that its
/// options name, or null. Does not block.
void call_route(gateway& services, gateway_hooks& hooks,
                const touchline::detail::route_definition& declared, job_queue* queue,
                const shared_exchange& x);

} // namespace touchline::front
