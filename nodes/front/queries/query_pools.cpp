#include "nodes/front/queries/query_pools.hpp"

#include "nodes/application/installed_application.hpp"
#include "nodes/application/installed_queries.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/operations/front_metrics.hpp"
#include "nodes/telemetry/shown_metrics.hpp"
#include "touchline/query.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

namespace touchline::front {

query_pools::query_pools(int64_t max_wait_ms) : max_wait_{max_wait_ms} {
  for (const auto& pool : nodes::declared_query_pools(nodes::installed_application()))
    workers_.try_emplace(pool.name, pool.max_waiting, pool.threads);
  // The list of accounts uses the default pool in every application.
  constexpr query_pool usual;
  workers_.try_emplace(usual.name, usual.max_waiting, usual.threads);
}

void query_pools::post(std::string_view pool, const job& run, const actors::share_key& share) {
  const auto begin = [this, run, deadline = std::chrono::steady_clock::now() + max_wait_] {
    if (is_closed_)
      return run(wrong(UNAVAILABLE, server_stopping()));
    if (std::chrono::steady_clock::now() < deadline)
      return run(std::nullopt);
    ++expired_;
    run(wrong(OVERLOADED, server_busy()));
  };
  if (!worker_of(pool).post(begin, share))
    run(is_closed_ ? wrong(UNAVAILABLE, server_stopping()) : wrong(OVERLOADED, server_busy()));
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
  nodes::show_total(system, "front-aborted-streams",
                    "Streams of the application's routes that failed after they had begun.",
                    aborted_streams_);
}

void query_pools::close() {
  is_closed_ = true;
  for (auto& [name, pool] : workers_)
    pool.close();
}

} // namespace touchline::front
