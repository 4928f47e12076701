// Records operators' actions over HTTP in the audit log, as the shell does for its commands.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"

#include <string>

namespace touchline::front {

/// Call it once `token` has been accepted. If an operator changes anything from a browser, or sends
/// a command about the cluster from any client, the response waits for an entry in the audit log.
void audit_operator_action(gateway& services, exchange& x, const std::string& token);

} // namespace touchline::front
