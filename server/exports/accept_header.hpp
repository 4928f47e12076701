// Content negotiation by the Accept header.
#pragma once

#include <string_view>

namespace touchline::server {

/// Whether a request prefers CSV to JSON: the value of its header Accept (RFC 9110, 12.5.1).
bool prefers_csv(std::string_view accept);

} // namespace touchline::server
