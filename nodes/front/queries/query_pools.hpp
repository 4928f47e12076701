// The threads on which a gateway runs queries.
#pragma once

#include "nodes/front/client/worker.hpp"
#include "nodes/front/http/problem.hpp"

#include <caf/fwd.hpp>

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::front {

/// A query that has waited this long for a thread is refused with OVERLOADED when its turn comes.
inline constexpr int64_t max_query_wait_ms = 30'000;

/// A worker for each `query_pool` of the installed application. Thread safe.
class query_pools {
public:
  /// Runs a query, unless it gets a reason to refuse it.
  using job = std::function<void(const std::optional<problem>& refused)>;

  explicit query_pools(int64_t max_wait_ms = max_query_wait_ms);

  /// Calls `run` once: on the pool, or at once if its queue is full.
  void post(std::string_view pool, const job& run, const actors::share_key& share = {});

  /// The worker of a pool that a query uses, for other jobs that must share its threads.
  worker& worker_of(std::string_view pool);

  /// Visits the pools, with their names in metrics: "queries-default".
  void each(const std::function<void(const std::string& name, const worker&)>& visit) const;

  /// For the metrics: the stream of a route has failed after its response began.
  void count_aborted_stream() { ++aborted_streams_; }

  void show_metrics(caf::actor_system& system) const;

  /// Finishes the running queries and refuses all others.
  void close();

private:
  const std::chrono::milliseconds max_wait_;
  std::atomic<bool> is_closed_ = false;
  std::atomic<uint64_t> expired_ = 0;
  std::atomic<uint64_t> aborted_streams_ = 0;
  std::map<std::string_view, worker> workers_;
};

} // namespace touchline::front
