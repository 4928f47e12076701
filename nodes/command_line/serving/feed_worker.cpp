#include "nodes/command_line/serving/feed_worker.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/subscriptions/stored_feed.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <algorithm>
#include <chrono>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds feed_look_interval{250};
constexpr int64_t longest_feed_retry_ms = 2'000;

} // namespace

feed_worker::feed_worker(task_host host)
  : host_{std::move(host)},
    scans_{host_.system.metrics().counter_singleton(
      "touchline", "feed-scans", "Scans of the store that brought feeds up to date.", "1", true)},
    retries_{host_.system,
             host_.jobs,
             {.name = "feeds",
              .retries = {feed_look_interval.count(), longest_feed_retry_ms},
              .failures = host_.system.metrics().counter_singleton(
                "touchline", "feed-failures",
                "Failed attempts to extend feeds, which will be retried.", "1", true)}},
    full_feeds_{host_.system.metrics().gauge_singleton(
      "touchline", "feeds-full", "Feeds that have reached their limit of entities.")},
    thread_{feed_look_interval, [this] { look(); }} {}

void feed_worker::look() {
  if (!has_work()) {
    retries_.clear();
    if (collector_) {
      collector_.reset();
      show_lags();
    }
    return;
  }
  if (!retries_.may_try())
    return;
  const auto done = collect();
  if (!thread_.is_ending())
    retries_.record({}, "collecting events for subscriptions", done);
}

bool feed_worker::has_work() {
  const std::string address{actors::wanted_feeds_address};
  const auto& routes = host_.runtime.routes();
  if (!routes.here(routes.index_of(address)) || !routes.suspension().empty())
    return false;
  const auto position = host_.runtime.store().last_position(address).value_or(wanted_position_);
  if (position != wanted_position_)
    if (auto state = read_state_of<WantedFeeds>(host_.runtime.store(), address)) {
      wanted_ = std::move(*state);
      wanted_position_ = position;
    }
  return !wanted_.feeds().empty();
}

tl::expected<void, refusal> feed_worker::collect() {
  if (!collector_) {
    auto access = host_.connect([this] { return thread_.is_ending(); });
    if (!access)
      return tl::unexpected{std::move(access.error())};
    collector_.emplace(std::move(*access));
  }
  for (;;) {
    const auto scans_before = collector_->scans();
    const auto has_more = collector_->collect(wanted_);
    scans_->inc(static_cast<int64_t>(collector_->scans() - scans_before));
    if (!has_more)
      return tl::unexpected{has_more.error()};
    show_lags();
    if (!*has_more || thread_.is_ending() || !has_work())
      return {};
  }
}

/// A series cannot be removed, so it shows 0 once its subscription is gone or another node reports.
void feed_worker::show_lags() {
  std::map<caf::telemetry::int_gauge*, uint64_t> values;
  int64_t full = 0;
  if (collector_)
    for (const auto& [key, feed] : collector_->feeds()) {
      full += feed.is_full ? 1 : 0;
      for (const auto& x : feed.subscriptions.subscriptions()) {
        auto& value = values[lag_series(key, x.name())];
        value = std::max(value, lag_of(feed.length, x.position()));
      }
    }
  for (const auto& [labels, series] : lags_)
    series->value(static_cast<int64_t>(values[series]));
  full_feeds_->value(full);
}

caf::telemetry::int_gauge* feed_worker::lag_series(const std::string& feed,
                                                   const std::string& name) {
  auto labels = std::pair{feed, name};
  if (lags_.size() >= max_lag_series && !lags_.contains(labels))
    labels = {};
  auto& series = lags_[labels];
  if (!series)
    series
      = host_.system.metrics()
          .gauge_family("touchline", "subscription-lag", {"subscription", "tenant"},
                        "Records that a subscription has not acknowledged.")
          ->get_or_add({{"subscription", labels.second}, {"tenant", tenant_of_feed(labels.first)}});
  return series;
}

} // namespace touchline::nodes
