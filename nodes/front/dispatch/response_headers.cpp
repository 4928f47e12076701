#include "nodes/front/dispatch/response_headers.hpp"

#include <string>

namespace touchline::front {

void open_to_sites(http_response& out) {
  out.set("Access-Control-Allow-Origin", "*");
  out.set("Access-Control-Expose-Headers",
          "ETag, Retry-After, Touchline-Position, Touchline-Stale, Touchline-Incomplete");
}

void answer_preflight(const http_request& request, http_response& out) {
  auto wanted = request.header("access-control-request-method");
  if (wanted != "GET" && wanted != "HEAD")
    return;
  open_to_sites(out);
  out.set("Access-Control-Allow-Methods", "GET, HEAD");
  out.set(
    "Access-Control-Allow-Headers",
    "Cache-Control, If-None-Match, Last-Event-ID, Touchline-Consistency, Touchline-Min-Position");
  out.set("Access-Control-Max-Age", "86400");
}

void add_security_headers(http_response& out, int64_t hsts_ms) {
  out.set("X-Content-Type-Options", "nosniff");
  // The page has one of its own.
  if (out.header("Content-Security-Policy").empty())
    out.set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
  out.set("Referrer-Policy", "no-referrer");
  constexpr int64_t second_ms = 1'000;
  if (hsts_ms > 0)
    out.set("Strict-Transport-Security", "max-age=" + std::to_string(hsts_ms / second_ms));
}

} // namespace touchline::front
