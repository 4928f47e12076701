// Converts between the gateway's HTTP messages and those of touchline/route.hpp.
#pragma once

#include "nodes/front/dispatch/exchange.hpp"
#include "touchline/route.hpp"

namespace touchline::front {

/// A larger body is a large download, which is not compressed and has no ETag.
inline constexpr size_t max_packed_route_bytes = size_t{4} << 20;

/// Takes the body out of the exchange.
tl::expected<route_request, problem> take_route_request(const route_options& options, exchange& x);

/// With an empty body if `made` has a stream. Fails, with a clause for the log, if its status or
/// headers cannot be sent.
tl::expected<http_response, std::string> to_http_response(const route_options& options,
                                                          const exchange& x, route_response& made);

/// The other way round, for a response without a stream. It is sent with the same headers.
route_response to_route_response(http_response made);

} // namespace touchline::front
