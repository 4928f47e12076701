#include "tests/runtime/front/voucher_routes.hpp"

#include "locker_messages.hpp"

#include <touchline/entity_access.hpp>
#include <touchline/rate_limiter.hpp>
#include <touchline/route.hpp>
#include <touchline/signing.hpp>

#include <array>
#include <thread>

namespace touchline::testing {

namespace {

constexpr std::array voucher_fields{body_field{"text", true, "The notice"},
                                    body_field{"note", false, "It is ignored"}};

/// A route that used this pool's time limit would never succeed.
constexpr query_pool instant_pool{"instant", 1, 1, std::chrono::milliseconds{1}};

route_result issue_voucher(const route_request& request, query_context& current) {
  static rate_limiter limiter{1, std::chrono::hours{1}};
  const auto body = read_body(request, voucher_fields);
  if (!body)
    return current.reject(body.error());
  if (const auto wait_ms = limiter.take(request.client_network, current.now_ms()); wait_ms > 0)
    return problem_response(
      {.code = OVERLOADED, .detail = server_busy(), .retry_after_ms = wait_ms});
  auto out = json_response('"' + current.key()->seal("voucher", body->text("text")) + '"');
  out.status = 201;
  return out;
}

route_result redeem_voucher(const route_request& request, query_context& current) {
  const auto text = current.key()->unseal("voucher", request.parameter("voucher"));
  if (!text)
    return problem_response(problem_of(UNAUTHENTICATED, "This voucher is not valid.", "voucher"));
  depot::lockers::Post post;
  if (const auto read = read_body(request, post); !read)
    return current.reject(read.error());
  post.set_text(*text);
  return current.entities()
    ->client({.by = current.caller()})
    ->ask(post)
    .map([&](const auto& reply) { return tagged_response(request, reply.text(), "text/plain"); });
}

route_result describe_request(const route_request& request, query_context&) {
  // Longer than it takes the gateway to notice that a time limit has passed.
  std::this_thread::sleep_for(std::chrono::milliseconds{600});
  return route_response{.body = request.method + ' ' + request.query + ' ' + request.client_address,
                        .has_defaults = false};
}

} // namespace

void add_voucher_routes(application& app) {
  app.route("POST /v1/vouchers", issue_voucher,
            {.name = "voucher.issue",
             .allow = permission::anyone,
             .content_type = "application/json",
             .description = "Issue a voucher",
             .api = {.parameters = {{"size", "query", "Its size", "integer"},
                                    {"colour", "query", "Its colour"}},
                     .request = {"VoucherRequest", schema_of_body(voucher_fields)},
                     .status = 201,
                     .response = {"Voucher", R"({"type":"string"})"}}});
  app.route("DELETE /v1/vouchers/{voucher}", redeem_voucher,
            {.name = "voucher.redeem", .allow = permission::anyone});
  app.route("GET /request", describe_request,
            {.name = "request",
             .allow = permission::anyone,
             .pool = instant_pool,
             .queue = "queries-instant",
             .parses_query = false});
}

} // namespace touchline::testing
