// The answer of a resource that a front makes anew for each request.
#pragma once

#include "nodes/front/http/http_message.hpp"

#include <nlohmann/json.hpp>

namespace touchline::front {

/// No cache keeps it. Bytes that are no UTF-8, as records may have them, are replaced.
inline http_response json_response(const nlohmann::json& body) {
  http_response out;
  out.body = body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  out.set("Content-Type", "application/json");
  out.set("Cache-Control", "no-store");
  return out;
}

} // namespace touchline::front
