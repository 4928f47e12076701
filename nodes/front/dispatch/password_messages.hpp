// Serves the messages of the catalogue whose HTTP body has a password.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/security/authentication.hpp"

#include <functional>
#include <string>

namespace touchline::front {

/// The origin under which wrong passwords for an account are counted. `source` names the network.
origin password_origin(const gateway& services, const exchange& x, const std::string& account,
                       const std::string& source);

/// Logs the outcome of a request that contains a password.
void log_password_use(const exchange& x, const std::string& account, bool has_succeeded);

using password_operation
  = std::function<http_response(const std::string& account, nodes::authentication&)>;

/// Responds with the result of `operation`, which runs in `account_jobs`, and logs it.
void serve_password(gateway& services, const shared_exchange& x, const std::string& account,
                    password_operation operation);

/// Responds to a request for a message that has `credential_fields`, in `account_jobs`.
void serve_password_message(gateway& services, const shared_exchange& x);

} // namespace touchline::front
