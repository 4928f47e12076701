// The routes about email. They need no token, and exist only on a server that sends email.
#pragma once

#include "server/shared/gateway/gateway_fwd.hpp"
#include "touchline/application.hpp"

namespace touchline::server {

/// Lost passwords. `services` must outlive the routes.
void add_password_reset_routes(front::route_list& routes, front::gateway& services);

/// The unsubscribe links at the end of emails. Their names begin with "mail-link.".
void add_mail_link_routes(application& app);

} // namespace touchline::server
