#include "nodes/front/dispatch/gateway_pools.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <string_view>

namespace touchline::front {

namespace {

void show_queue(caf::telemetry::metric_registry& registry, const queue_status& queue) {
  const auto show = [&](std::string_view name, std::string_view help, std::size_t value) {
    registry.gauge_family("touchline", name, {"queue"}, help)
      ->get_or_add({{"queue", queue.name}})
      ->value(static_cast<int64_t>(value));
  };
  show("front-queued-jobs", "Jobs that wait in a gateway queue.", queue.waiting);
  show("front-running-jobs", "Jobs of a gateway queue that are running.", queue.running);
  auto* refused = registry
                    .counter_family("touchline", "front-refused-jobs", {"queue"},
                                    "Jobs refused because a gateway queue was full.", "1", true)
                    ->get_or_add({{"queue", queue.name}});
  if (const auto more = static_cast<int64_t>(queue.refused) - refused->value(); more > 0)
    refused->inc(more);
}

void show_pool(caf::telemetry::metric_registry& registry, const pool_status& pool) {
  const auto show = [&](std::string_view name, std::string_view help, std::size_t value) {
    registry.gauge_family("touchline", name, {"pool"}, help)
      ->get_or_add({{"pool", pool.name}})
      ->value(static_cast<int64_t>(value));
  };
  show("front-pool-threads", "Threads that a gateway pool has started.", pool.threads);
  show("front-pool-max-threads", "Threads that a gateway pool may start.", pool.max_threads);
  for (const auto& queue : pool.queues)
    show_queue(registry, queue);
}

} // namespace

job_queue* gateway_pools::find_queue(std::string_view name) {
  std::vector all{&visitors, &operators, &tenants, &accounts};
  for (auto& pool : queries)
    all.push_back(&pool);
  for (auto* pool : all)
    if (auto* found = pool->find_queue(name))
      return found;
  return nullptr;
}

std::vector<pool_status> gateway_pools::status() const {
  return {visitors.status(), operators.status(), tenants.status(),
          accounts.status(), lookups.status(),   replicas.status()};
}

std::vector<pool_status> gateway_pools::query_status() const {
  std::vector<pool_status> out;
  out.reserve(queries.size());
  for (const auto& pool : queries)
    out.push_back(pool.status());
  return out;
}

void gateway_pools::show_metrics(caf::actor_system& system) const {
  for (const auto& pool : status())
    show_pool(system.metrics(), pool);
  for (const auto& pool : query_status())
    show_pool(system.metrics(), pool);
}

void gateway_pools::finish_requests() {
  for (auto& pool : queries)
    pool.close();
  for (auto* pool : {&visitors, &operators, &tenants, &accounts})
    pool->close();
}

void gateway_pools::close() {
  finish_requests();
  lookups.close();
  replicas.close();
}

} // namespace touchline::front
