// What became of a flow, for /v1/flows/ID.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/http/http_message.hpp"

#include <cstdint>
#include <functional>
#include <string>

namespace touchline::front {

/// A flow's state ("running", "completed", "overdue"), what was handled, what it waits for and what
/// it lost, at the entities for which `is_shown` is true. 404 if the flow is unknown or none of it
/// is shown. `now_ms` is since 1970. Blocks.
http_response flow_response(nodes::league_access& access, const std::string& id, int64_t now_ms,
                            const std::function<bool(const std::string& address)>& is_shown);

} // namespace touchline::front
