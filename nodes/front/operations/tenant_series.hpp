// Keeps the names of private tenants out of /metrics. A series that is about a tenant must have its
// key in the label `tenant`.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"

#include <cstdint>
#include <functional>
#include <string>

namespace touchline::front {

/// How long a request of /metrics waits for the caller's rights, in milliseconds.
inline constexpr int64_t metrics_rights_timeout_ms = 2'000;

/// Calls `done`, at once or later, with `text` less the series of tenants that the caller may not
/// see. Monitoring must work without a quorum, so nothing is refused: a caller whose token cannot
/// be checked is a visitor, and a tenant whose rules cannot be read in time is left out.
void filter_tenant_series(gateway& services, gateway_hooks& hooks, const shared_exchange& x,
                          std::string text, const std::function<void(std::string)>& done);

} // namespace touchline::front
