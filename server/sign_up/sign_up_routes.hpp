// Creating a league with a confirmed email address.
#pragma once

#include "server/shared/gateway/league_services.hpp"

namespace touchline::server {

/// Their names begin with "sign-up.". They exist only if `hosting.sign-up` is on.
void add_sign_up_routes(application& app);

/// Adds the service that these routes need.
void start_sign_ups(league_services& services);

} // namespace touchline::server
