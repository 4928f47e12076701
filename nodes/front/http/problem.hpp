// Turns a problem into a response.
#pragma once

#include "messages/runtime/error.hpp"
#include "nodes/front/http/http_message.hpp"
#include "touchline/http_problem.hpp"

#include <string>
#include <string_view>
#include <utility>

namespace touchline::front {

using problem = http_problem;
using touchline::http_status;
using touchline::problem_of;

/// A problem that can be retried gets Retry-After, of at least one second.
http_response response_of(const problem& what);

/// A problem that the gateway finds in a request.
inline problem wrong(ErrorCode code, phrase detail, std::string field = {}) {
  return problem_of(code, std::move(detail), std::move(field));
}

} // namespace touchline::front
