// The HTTP headers with which a read states its consistency, and an answer its staleness.
#pragma once

#include "nodes/front/client/consistency.hpp"
#include "nodes/front/http/http_message.hpp"
#include "nodes/front/http/problem.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <optional>

namespace touchline::front {

/// Reads Touchline-Consistency and Touchline-Min-Position.
tl::expected<read_requirement, problem> requirement_of(const http_request& request);

/// Refuses what only a read of a single entity can promise.
std::optional<problem> check_combined_read(const read_requirement& wanted);

/// Sets Vary, and marks the response as stale unless `stale_ms` is 0.
void add_consistency_headers(http_response& out, const read_requirement& wanted, int64_t stale_ms);

} // namespace touchline::front
