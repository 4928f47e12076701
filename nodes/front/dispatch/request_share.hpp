// Assigns each request to a share of the gateway's limits.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"

namespace touchline::front {

/// The share of an account's tenant, whichever tenant the account asks about.
actors::share_key share_of_account(const std::string& account);

/// Does not wait, so it checks only a token's signature and expiry.
actors::share_key share_of_request(gateway& services, const gateway_hooks& hooks,
                                   const http_request& request);

} // namespace touchline::front
