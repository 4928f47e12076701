#include "nodes/front/dispatch/exchange.hpp"

#include "messages/runtime/log_context.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/dispatch/consistency_headers.hpp"
#include "nodes/front/dispatch/response_headers.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/http/packed_text.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/spdlog.h>

namespace touchline::front {

namespace {

/// A refusal for EventSource, which after any other one never comes again.
http_response refusal_as_events(const http_response& refused) {
  constexpr std::string_view second_in_ms = "000";
  const auto body = nlohmann::json::parse(refused.body);
  http_response out;
  out.body = "retry: " + std::string{refused.header("Retry-After")}.append(second_in_ms)
             + "\nevent: end\ndata: "
             + nlohmann::json{{"reason", body["code"]}, {"detail", body["detail"]}}.dump() + "\n\n";
  out.set("Content-Type", "text/event-stream");
  out.set("Cache-Control", "no-store");
  return out;
}

} // namespace

void exchange::respond(http_response out) {
  compress_json(request, out);
  add_consistency_headers(out, wanted, stale_ms);
  if (is_incomplete)
    out.set("Touchline-Incomplete", "true");
  add_security_headers(out, config.server.certificate.empty() ? 0 : config.hsts_ms);
  if (is_for_everybody || !url_credential.empty())
    open_to_sites(out);
  if (request.method == "OPTIONS" && config.public_reads)
    answer_preflight(request, out);
  send(std::move(out));
}

void exchange::send(http_response out) {
  const auto elapsed = std::chrono::steady_clock::now() - began;
  metrics.count(operation, out.status,
                std::chrono::duration_cast<std::chrono::microseconds>(elapsed).count());
  constexpr unsigned too_many_requests = 429;
  if (out.status == too_many_requests || request.is_turned_away)
    metrics.count_overload(request.share);
  if (trace.is_kept())
    trace.end({where.found->method + ' ' + where.found->path, where.found->method, request.path,
               out.status, elapsed});
  reply(std::move(out));
}

void exchange::refuse(const problem& why) {
  const log_context traced{{}, trace.traceparent()};
  auto shows_token = !request.header("authorization").empty();
  if (why.code == FORBIDDEN || (why.code == UNAUTHENTICATED && shows_token))
    spdlog::info("refused {} for {} from {}: {}", operation,
                 holder && !holder->account().empty() ? "account " + holder->account()
                                                      : std::string{"an unauthenticated client"},
                 excerpt(request.peer), why.detail);
  auto out = response_of(why);
  constexpr unsigned unsupported_media_type = 415;
  if (out.status == unsupported_media_type && request.method == "PATCH")
    out.set("Accept-Patch", "application/json");
  if (is_event_source && why.code == OVERLOADED)
    metrics.count_overload(request.share);
  respond(is_event_source && is_retryable(why.code) ? refusal_as_events(out) : std::move(out));
  if (on_refusal)
    on_refusal(why);
}

origin exchange::sender() const {
  origin out;
  if (holder) {
    out.account = holder->account();
    out.role = holder->role();
  }
  out.from = std::string{front_origin} + request.peer;
  return out;
}

std::string origin_of(const exchange& x) {
  const auto host = x.request.header("host");
  const auto is_of_hosts = [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
           || std::string_view{".-:[]"}.find(c) != std::string_view::npos;
  };
  if (host.empty() || !std::ranges::all_of(host, is_of_hosts))
    return {};
  const bool is_secure
    = !x.config.server.certificate.empty() || x.request.header("x-forwarded-proto") == "https";
  return (is_secure ? "https://" : "http://") + std::string{host};
}

void run_on(job_queue& queue, const shared_exchange& x, blocking_handler job) {
  auto run = [x, job = std::move(job)] {
    const log_context traced{{}, x->trace.traceparent()};
    x->respond(job(*x));
  };
  if (!queue.post(std::move(run), x->request.share))
    x->refuse(wrong(OVERLOADED, server_busy()));
}

route_handler on_queue(job_queue& queue, blocking_handler job) {
  return [&queue, job = std::move(job)](const shared_exchange& x) { run_on(queue, x, job); };
}

} // namespace touchline::front
