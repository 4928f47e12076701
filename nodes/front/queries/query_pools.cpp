#include "nodes/front/queries/query_pools.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/application/installed_queries.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "touchline/query.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <fmt/format.h>
#include <spdlog/spdlog.h>

namespace touchline::front {

namespace {

problem query_timed_out(std::chrono::milliseconds timeout) {
  const auto seconds = fmt::format("{:g}", std::chrono::duration<double>{timeout}.count());
  return wrong(DEADLINE_EXCEEDED,
               phrase("http.query-timeout",
                      "The request exceeded its time limit of {seconds} s. Ask for less data, or "
                      "try again later.",
                      {{"seconds", seconds}}));
}

} // namespace

/// It changes only while it is not watched.
struct query_pools::watched_call : timed_call {
  std::chrono::milliseconds timeout;
  /// The end of its wait for a thread, and then of its run.
  time_point deadline;
  bool is_running = false;
};

query_pools::query_pools(gateway_pools& pools, int64_t max_wait_ms)
  : pools_{pools},
    max_wait_{max_wait_ms} {
  for (const auto& pool : nodes::declared_query_pools(nodes::installed_application()))
    add_pool(pool);
  // The list of accounts uses the default pool in every application.
  add_pool({});
  watch_thread_.emplace(std::chrono::milliseconds{query_watch_ms}, [this] { refuse_overdue(); });
}

void query_pools::add_pool(const query_pool& pool) {
  if (queues_.contains(pool.name))
    return;
  const auto name = "queries-" + std::string{pool.name};
  queues_[pool.name]
    = &pools_.queries.emplace_back(name).add_queue(name, pool.max_waiting, pool.threads);
}

std::optional<problem> query_pools::check_turn(time_point deadline) {
  if (is_closed_)
    return wrong(UNAVAILABLE, server_stopping());
  if (std::chrono::steady_clock::now() < deadline)
    return std::nullopt;
  ++expired_;
  return wrong(OVERLOADED, server_busy());
}

problem query_pools::why_not_queued() const {
  return is_closed_ ? wrong(UNAVAILABLE, server_stopping()) : wrong(OVERLOADED, server_busy());
}

void query_pools::post(std::string_view pool, const job& run, const actors::share_key& share) {
  const auto deadline = std::chrono::steady_clock::now() + max_wait_;
  if (!queue_of(pool).post([this, run, deadline] { run(check_turn(deadline)); }, share))
    run(why_not_queued());
}

void query_pools::post_timed(const query_pool& pool, timed_call call,
                             const actors::share_key& share) {
  const auto added = std::make_shared<watched_call>(
    watched_call{std::move(call), pool.timeout, std::chrono::steady_clock::now() + max_wait_});
  watch(added);
  if (!queue_of(pool.name).post([this, added] { run_timed(added); }, share) && unwatch(added))
    added->refuse(why_not_queued());
}

void query_pools::run_timed(const shared_call& call) {
  if (!unwatch(call))
    return;
  if (const auto why = check_turn(call->deadline))
    return call->refuse(*why);
  // A longer time, such as `no_timeout`, would overflow the clock.
  constexpr std::chrono::milliseconds longest = std::chrono::years{1};
  call->deadline = std::chrono::steady_clock::now() + std::min(call->timeout, longest);
  call->is_running = true;
  watch(call);
  if (const auto deliver = call->run(); unwatch(call))
    deliver();
}

void query_pools::watch(const shared_call& call) {
  const std::lock_guard guard{mutex_};
  watched_.insert(call);
}

bool query_pools::unwatch(const shared_call& call) {
  const std::lock_guard guard{mutex_};
  return watched_.erase(call) > 0;
}

void query_pools::refuse_overdue() {
  const auto now = std::chrono::steady_clock::now();
  std::vector<shared_call> overdue;
  {
    const std::lock_guard guard{mutex_};
    std::ranges::copy_if(watched_, std::back_inserter(overdue),
                         [now](const shared_call& x) { return x->deadline <= now; });
    for (const auto& call : overdue)
      watched_.erase(call);
  }
  for (const auto& call : overdue) {
    if (!call->is_running) {
      call->refuse(check_turn(call->deadline).value());
      continue;
    }
    ++timed_out_;
    spdlog::warn("{} exceeded its time limit of {} ms, and occupies a thread until its function "
                 "returns",
                 call->name, call->timeout.count());
    call->stop.request_stop();
    call->refuse(query_timed_out(call->timeout));
  }
}

job_queue& query_pools::queue_of(std::string_view pool) {
  return *queues_.at(pool);
}

void query_pools::show_metrics(caf::actor_system& system) const {
  auto* running = system.metrics().gauge_family("touchline", "front-running-queries", {"queue"},
                                                "Busy threads of each query pool.");
  for (const auto& pool : pools_.query_status())
    for (const auto& queue : pool.queues)
      running->get_or_add({{"queue", queue.name}})->value(static_cast<int64_t>(queue.running));
  nodes::show_total(system, "front-expired-queries",
                    "Queries refused because they had waited too long for a thread.", expired_);
  nodes::show_total(system, "front-timed-out-queries",
                    "Queries and routes refused because their function ran for too long.",
                    timed_out_);
  nodes::show_total(system, "front-aborted-streams",
                    "Streams of the application's routes that failed after they had begun.",
                    aborted_streams_);
}

void query_pools::close() {
  is_closed_ = true;
  for (auto& pool : pools_.queries)
    pool.close();
  watch_thread_.reset();
}

} // namespace touchline::front
