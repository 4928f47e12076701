#include "nodes/front/http/problem.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>

namespace touchline {

http_problem problem_of(const refusal& why) {
  return {.code = why.code, .detail = why.text};
}

http_problem problem_of(ErrorCode code, phrase detail, std::string field) {
  return {.code = code, .detail = std::move(detail), .field = std::move(field)};
}

unsigned http_status(ErrorCode code) {
  const auto* value = ErrorCode_descriptor()->FindValueByNumber(static_cast<int>(code));
  constexpr unsigned internal_error = 500;
  return value ? value->options().GetExtension(error).http_status() : internal_error;
}

phrase records_unavailable() {
  return phrase("http.records-unavailable",
                "The server cannot read its records at the moment. Try again in a few seconds.");
}

phrase server_busy() {
  return phrase("http.busy", "The server is busy. Try again in a few seconds.");
}

} // namespace touchline

namespace touchline::front {

namespace {

/// The same for all problems of a type (RFC 9457, 3.1.3): "invalid-argument" is "Invalid argument".
std::string title_of(std::string code) {
  std::ranges::replace(code, '-', ' ');
  code.front() = static_cast<char>(code.front() - 'a' + 'A');
  return code;
}

} // namespace

http_response response_of(const problem& what) {
  http_response out;
  out.status = what.status == 0 ? http_status(what.code) : what.status;
  auto code = std::string{error_name(what.code)};
  nlohmann::json body{{"type", "urn:touchline:error:" + code},
                      {"title", title_of(code)},
                      {"status", out.status},
                      {"detail", what.detail.text()},
                      {"code", code}};
  if (!what.field.empty())
    body["field"] = what.field;
  if (auto parts = nlohmann::json::parse(what.detail.json(), nullptr, false); parts.is_object())
    body["phrase"] = std::move(parts);
  // What a client sent may be quoted in it and need not be UTF-8.
  out.body = body.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  out.set("Content-Type", "application/problem+json");
  out.set("Cache-Control", "no-store");
  constexpr unsigned unauthorized = 401;
  if (out.status == unauthorized)
    out.set("WWW-Authenticate", "Bearer realm=\"touchline\"");
  constexpr int64_t second_ms = 1'000;
  if (what.retry_after_ms > 0 || is_retryable(what.code))
    out.set("Retry-After", std::to_string(std::max<int64_t>(1, (what.retry_after_ms + second_ms - 1)
                                                                 / second_ms)));
  return out;
}

} // namespace touchline::front
