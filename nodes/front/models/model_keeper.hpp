// Keeps a gateway's read models up to date from the partitions' logs, and runs their queries.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/http/problem.hpp"
#include "nodes/front/models/read_model.hpp"

#include <atomic>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

namespace touchline::front {

/// Queries that may wait. One more is refused with OVERLOADED.
inline constexpr std::size_t max_model_queries = 4'096;
/// A query that has waited this long for a model to be built is refused with UNAVAILABLE.
inline constexpr int64_t model_query_timeout_ms = 8'000;
/// How often the logs are read while there are no queries.
inline constexpr int64_t model_poll_ms = 250;

/// How long models that do not follow the logs are used before they are built again.
inline constexpr int64_t model_lifetime_ms = 2'000;

/// How a keeper's models stay up to date.
enum class model_upkeep : uint8_t {
  follow_logs,
  /// They are read when a query needs them, and then expire. This needs no leaders.
  expire
};

/// One thread does all the work, so models need no locks. Thread safe.
class model_keeper final : public model_host {
public:
  /// Reads models and sends its answer. Returns false, without answering, if a model does; it is
  /// then run again later. Must not wait for anything else.
  using query = std::function<bool()>;
  using failure_callback = std::function<void(const problem&)>;

  /// `access` must outlive it.
  explicit model_keeper(nodes::league_access& access,
                        model_upkeep upkeep = model_upkeep::follow_logs)
    : access_{access},
      follows_logs_{upkeep == model_upkeep::follow_logs} {}
  model_keeper(const model_keeper&) = delete;
  model_keeper& operator=(const model_keeper&) = delete;
  ~model_keeper() override { close(); }

  /// Starts to build the models in the background.
  void start();

  /// Refuses the queries that wait, and all later ones.
  void close();

  /// Runs a query once the models know of every command that was acknowledged before this call, by
  /// any gateway. If that is not possible, calls `fail` instead, at once or later.
  void ask(query run, failure_callback fail);

  void show_metrics(caf::actor_system& system) const;

private:
  struct waiting_query {
    query run;
    failure_callback fail;
    int64_t deadline_ms = 0;
  };
  /// An index in the log of each partition.
  using log_indexes = std::map<uint32_t, uint64_t>;

  void run();
  bool take_queries(std::deque<waiting_query>& out, bool is_busy);
  bool catch_up();
  bool expire_models(bool has_queries);
  bool read_logs(const log_indexes& target);
  void deliver(const cluster::TailBatch& batch);
  bool restart_models();
  bool attempt(waiting_query& x);
  bool work();
  void refuse_all(std::deque<waiting_query>& queries);
  void refuse(const waiting_query& x);
  void begin_turn(bool yields_to_queries);

  void add(read_model& model) override { models_.push_back(&model); }
  nodes::league_access& access() override { return access_; }
  bool has_time() override;
  void note_update() override { ++updates_; }
  bool note_failure() override;

  nodes::league_access& access_;
  const bool follows_logs_;
  std::vector<read_model*> models_;

  std::mutex mutex_;
  std::condition_variable woken_;
  /// Guarded by `mutex_`.
  std::deque<waiting_query> arrived_;
  std::atomic<bool> has_arrivals_ = false;
  std::atomic<bool> is_closed_ = false;

  std::atomic<uint64_t> waiting_ = 0;
  std::atomic<uint64_t> refused_ = 0;
  std::atomic<uint64_t> builds_ = 0;
  std::atomic<uint64_t> updates_ = 0;
  std::atomic<uint64_t> entries_ = 0;
  std::atomic<uint64_t> stale_keys_ = 0;

  // The rest belongs to the thread.
  /// How far the models know the logs. Empty if they must be built from the store.
  log_indexes seen_;
  /// Since when a log has been shorter than `seen_` says.
  std::optional<int64_t> ahead_since_ms_;
  /// Of models that do not follow the logs; 0 while they are empty.
  int64_t expires_ms_ = 0;
  /// Queries that need more than one turn.
  std::deque<waiting_query> unfinished_;
  /// Set by the turn's first read.
  std::optional<int64_t> turn_began_ms_;
  bool yields_to_queries_ = false;
  bool has_failed_ = false;
  std::thread thread_;
};

} // namespace touchline::front
