// Conditional commands: If-Match and If-None-Match (RFC 9110, 13).
#pragma once

#include "nodes/front/api/route_table.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"

#include <string>

namespace touchline::front {

/// Whether a request has If-Match or If-None-Match.
bool has_condition(const http_request& request);

/// Whether the conditions hold for a resource with this ETag; empty if the resource does not exist.
bool condition_holds(const http_request& request, const std::string& etag);

/// The 412 for a condition that does not hold.
problem changed_meanwhile(const std::string& etag);

/// The read whose ETag applies to a command: at the same path, or else at the nearest one above it.
/// `found` becomes that path.
route_match find_read(const route_table& routes, std::string path, std::string& found);

} // namespace touchline::front
