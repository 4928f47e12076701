// The headers that browsers act on: CORS and security.
#pragma once

#include "nodes/front/http/http_message.hpp"

#include <cstdint>

namespace touchline::front {

/// Lets scripts of any web site read the response (CORS).
void open_to_sites(http_response& out);

/// Answers a CORS preflight request. Only GET and HEAD are allowed.
void answer_preflight(const http_request& request, http_response& out);

/// Adds the headers that every response has. With `hsts_ms` 0 there is no HSTS.
void add_security_headers(http_response& out, int64_t hsts_ms);

} // namespace touchline::front
