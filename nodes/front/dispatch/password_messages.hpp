// Serves the messages of the catalogue whose HTTP body has a password.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"

namespace touchline::front {

/// Responds to a request for a message that has `credential_fields`, on the account worker.
void serve_password_message(gateway& services, const shared_exchange& x);

} // namespace touchline::front
