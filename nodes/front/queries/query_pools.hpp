// Runs queries on a gateway's pools, within their time limits.
#pragma once

#include "nodes/access/periodic_thread.hpp"
#include "nodes/front/dispatch/gateway_pools.hpp"
#include "nodes/front/http/problem.hpp"

#include <caf/fwd.hpp>

#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <string_view>

namespace touchline {
struct query_pool;
} // namespace touchline

namespace touchline::front {

/// A query that has waited this long for a thread is refused with OVERLOADED.
inline constexpr int64_t max_query_wait_ms = 30'000;

/// How often time limits are checked.
inline constexpr int64_t query_watch_ms = 250;

/// A call of a query's or route's function. Either its result is delivered or it is refused, once.
struct timed_call {
  /// Delivers a result to the caller.
  using delivery = std::function<void()>;

  /// The query or route, for the log.
  std::string name;
  /// Runs the function on the pool. It must not answer the caller, because it may be too late.
  std::function<delivery()> run;
  /// Called on any thread. With DEADLINE_EXCEEDED, `run` may still be running. Must not block.
  std::function<void(const problem&)> refuse;
  /// Is asked to stop at the pool's `timeout`.
  std::stop_source stop;
};

/// Thread safe.
class query_pools {
public:
  /// Runs a query, unless it gets a reason to refuse it.
  using job = std::function<void(const std::optional<problem>& refused)>;

  /// Adds a pool for each `query_pool` of the installed application. `pools` must outlive it.
  explicit query_pools(gateway_pools& pools, int64_t max_wait_ms = max_query_wait_ms);
  ~query_pools() { close(); }

  /// Calls `run` once: on the pool, or at once if its queue is full.
  void post(std::string_view pool, const job& run, const actors::share_key& share = {});

  /// Like `post`, but refuses the call as soon as it has waited or run for too long, even if all of
  /// the pool's threads are stuck.
  void post_timed(const query_pool& pool, timed_call call, const actors::share_key& share = {});

  /// The queue of a pool that a query uses, for other jobs that must share its threads.
  job_queue& queue_of(std::string_view pool);

  /// For the metrics: the stream of a route has failed after its response began.
  void count_aborted_stream() { ++aborted_streams_; }

  void show_metrics(caf::actor_system& system) const;

  /// Finishes the running queries and refuses all others.
  void close();

private:
  using time_point = std::chrono::steady_clock::time_point;
  struct watched_call;
  using shared_call = std::shared_ptr<watched_call>;

  void add_pool(const query_pool& pool);
  std::optional<problem> check_turn(time_point deadline);
  problem why_not_queued() const;
  void run_timed(const shared_call& call);
  void watch(const shared_call& call);
  /// True for the one caller that gets to answer the call.
  bool unwatch(const shared_call& call);
  void refuse_overdue();

  gateway_pools& pools_;
  const std::chrono::milliseconds max_wait_;
  std::atomic<bool> is_closed_ = false;
  std::atomic<uint64_t> expired_ = 0;
  std::atomic<uint64_t> aborted_streams_ = 0;
  std::atomic<uint64_t> timed_out_ = 0;
  std::mutex mutex_;
  std::set<shared_call> watched_;
  std::map<std::string_view, job_queue*> queues_;
  std::optional<nodes::periodic_thread> watch_thread_;
};

} // namespace touchline::front
