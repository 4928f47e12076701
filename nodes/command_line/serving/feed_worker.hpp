// Collects the feeds whose subscriptions this node leads, and reports the subscriptions' lag.
#pragma once

#include "nodes/access/periodic_thread.hpp"
#include "nodes/command_line/serving/background_tasks.hpp"
#include "nodes/subscriptions/feed_collector.hpp"

#include <caf/telemetry/counter.hpp>
#include <caf/telemetry/int_gauge.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

namespace touchline::nodes {

/// The subscriptions that get a lag series of their own while a node runs. Further ones share a
/// series without labels, which shows the greatest lag among them.
inline constexpr size_t max_lag_series = 2'000;

/// Runs on its own thread until it is destroyed. Without subscriptions it only looks for them in
/// the node's own store.
class feed_worker {
public:
  explicit feed_worker(task_host host);

private:
  void look();
  bool leads(uint32_t partition) const;
  bool leads_list_of_feeds() const;
  bool may_have_work() const;
  tl::expected<void, refusal> read_wanted();
  tl::expected<void, refusal> connect();
  WantedFeeds own_feeds() const;
  void stop_collecting();
  tl::expected<void, refusal> collect();
  void show_lags();
  caf::telemetry::int_gauge* lag_series(const std::string& feed, const std::string& name);

  const task_host host_;
  caf::telemetry::int_counter* scans_;
  job_retries retries_;
  caf::telemetry::int_gauge* full_feeds_;
  /// By feed and name.
  std::map<std::pair<std::string, std::string>, caf::telemetry::int_gauge*> lags_;
  WantedFeeds wanted_;
  /// The position of its stream at which `wanted_` was read.
  uint64_t wanted_position_ = 0;
  /// Null until the node needs to read from others.
  std::shared_ptr<league_access> access_;
  std::optional<feed_collector> collector_;
  periodic_thread thread_;
};

} // namespace touchline::nodes
