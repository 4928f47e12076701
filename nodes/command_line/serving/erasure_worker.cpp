#include "nodes/command_line/serving/erasure_worker.hpp"

#include "actors/runtime/entities/erasure_ledger.hpp"
#include "nodes/erasure/erasure_job.hpp"
#include "nodes/records/stored_state.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <chrono>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds erasure_look_interval{250};

bool leads_all_partitions(const actors::router& routes) {
  for (uint32_t i = 0; i < routes.partitions(); ++i)
    if (!routes.here(i))
      return false;
  return true;
}

} // namespace

erasure_worker::erasure_worker(task_host host)
  : host_{std::move(host)},
    pending_{host_.system.metrics().gauge_singleton("touchline", "erasures-pending",
                                                    "Erasures that are not complete.")},
    retries_{host_.system,
             host_.jobs,
             {.name = "erasure",
              .failures = host_.system.metrics().counter_singleton(
                "touchline", "erasure-failures",
                "Failed attempts to erase people, which will be retried.", "1", true)}},
    thread_{erasure_look_interval, [this] { look(); }} {}

void erasure_worker::look() {
  const std::string address{actors::erasure_ledger_address};
  const auto& routes = host_.runtime.routes();
  const auto& store = host_.runtime.store();
  if (!routes.here(routes.index_of(address)) || !routes.suspension().empty()) {
    pending_->value(0);
    retries_.clear();
    return;
  }
  const auto position = store.last_position(address).value_or(0);
  if (position == idle_position_ || !retries_.may_try())
    return;
  const auto queue = read_state_of<Erasures>(store, address);
  pending_->value(queue ? queue->pending_size() : 0);
  if (queue && queue->pending().empty()) {
    idle_position_ = position;
    retries_.clear();
    return;
  }
  const auto* own = leads_all_partitions(routes) ? &store : nullptr;
  const auto stop = [this, own, &routes] {
    return thread_.is_ending() || (own && !leads_all_partitions(routes));
  };
  const auto done = host_.connect(stop).and_then([&](const std::shared_ptr<league_access>& access) {
    return finish_erasures(*access, stop, own);
  });
  if (!thread_.is_ending())
    retries_.record({}, "an erasure", done);
}

} // namespace touchline::nodes
