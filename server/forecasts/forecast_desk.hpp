// Makes the forecasts that a node's stats managers are asked for: one at a time, on a thread of its
// own, and once for all who ask the same while nothing changes that it is made of.
#pragma once

#include "actors/runtime/recent_table.hpp"
#include "nodes/cluster/side_read_worker.hpp"
#include "server/forecasts/forecast_material.hpp"
#include "server/forecasts/forecast_queue.hpp"
#include "storage/store.hpp"

#include <caf/fwd.hpp>

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <utility>

namespace touchline::server {

/// Answers that a node keeps; the one that was asked for longest ago is made again.
inline constexpr std::size_t max_kept_forecasts = 256;
/// A larger one is not kept.
inline constexpr std::size_t max_kept_forecast_bytes = 131'072;

/// How long a question waits for its turn and for its seasons, in milliseconds: less than a front
/// waits for the answer.
inline constexpr std::int64_t forecast_patience_ms = 4'000;

/// See the head of this file. It has no thread and no connection before the first question.
class forecast_desk final : public nodes::side_read_worker {
public:
  forecast_desk(caf::actor_system& system, nodes::whole_store_opener open_store);
  forecast_desk(const forecast_desk&) = delete;
  forecast_desk& operator=(const forecast_desk&) = delete;
  ~forecast_desk() override;

  /// OVERLOADED when too many wait.
  void take(actors::side_read read) override;

  /// Ends the thread. What waits, and what comes later, is refused with UNAVAILABLE.
  void close() override;

private:
  using turn = forecast_queue<actors::side_read>::turn;

  /// Of a league and of its season.
  using season_keys = std::pair<std::string, std::string>;

  /// What a season was last read as.
  struct season_read {
    season_keys keys;
    /// It is new enough for who had come by then.
    std::uint64_t arrivals = 0;
    forecast_material material;
  };

  struct kept_answer {
    std::uint64_t content = 0;
    std::string bytes;
  };

  void run();
  actors::side_result answer_to(const turn& asked, std::uint64_t arrivals);
  tl::expected<forecast_material, refusal> read_season(const season_keys& keys,
                                                       const actors::router& routes);
  void show_metrics() const;

  caf::actor_system& system_;
  nodes::whole_store_opener open_store_;

  std::mutex mutex_;
  std::condition_variable came_;
  forecast_queue<actors::side_read> waiting_;
  std::uint64_t refused_ = 0;
  std::uint64_t made_ = 0;
  std::atomic<bool> ending_ = false;
  /// Of the question whose turn it is.
  std::atomic<std::chrono::steady_clock::time_point> give_up_at_;
  std::thread thread_;

  // The thread's own.
  std::shared_ptr<const storage::store> store_;
  std::optional<season_read> last_;
  actors::recent_table<kept_answer> kept_{max_kept_forecasts};
};

/// Gives each node a `forecast_desk`.
class forecast_factory final : public nodes::side_read_factory {
public:
  std::unique_ptr<nodes::side_read_worker> start(
    caf::actor_system& system, const nodes::whole_store_opener& open_store) const override {
    return std::make_unique<forecast_desk>(system, open_store);
  }
};

} // namespace touchline::server
