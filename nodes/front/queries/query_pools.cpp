#include "nodes/front/queries/query_pools.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/application/installed_queries.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/operations/front_metrics.hpp"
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

query_pools::query_pools(int64_t max_wait_ms) : max_wait_{max_wait_ms} {
  for (const auto& pool : nodes::declared_query_pools(nodes::installed_application()))
    workers_.try_emplace(pool.name, pool.max_waiting, pool.threads);
  // The list of accounts uses the default pool in every application.
  constexpr query_pool usual;
  workers_.try_emplace(usual.name, usual.max_waiting, usual.threads);
  watch_thread_.emplace(std::chrono::milliseconds{query_watch_ms}, [this] { refuse_overdue(); });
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
  if (!worker_of(pool).post([this, run, deadline] { run(check_turn(deadline)); }, share))
    run(why_not_queued());
}

void query_pools::post_timed(const query_pool& pool, timed_call call,
                             const actors::share_key& share) {
  const auto added = std::make_shared<watched_call>(
    watched_call{std::move(call), pool.timeout, std::chrono::steady_clock::now() + max_wait_});
  watch(added);
  if (!worker_of(pool.name).post([this, added] { run_timed(added); }, share) && unwatch(added))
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

worker& query_pools::worker_of(std::string_view pool) {
  return workers_.at(pool);
}

void query_pools::each(const std::function<void(const std::string&, const worker&)>& visit) const {
  for (const auto& [name, pool] : workers_)
    visit("queries-" + std::string{name}, pool);
}

void query_pools::show_metrics(caf::actor_system& system) const {
  each([&system](const std::string& name, const worker& pool) {
    show_queue(system, name, pool);
    system.metrics()
      .gauge_family("touchline", "front-running-queries", {"queue"},
                    "Busy threads of each query pool.")
      ->get_or_add({{"queue", name}})
      ->value(static_cast<int64_t>(pool.running()));
  });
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
  for (auto& [name, pool] : workers_)
    pool.close();
  watch_thread_.reset();
}

} // namespace touchline::front
