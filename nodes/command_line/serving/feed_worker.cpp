#include "nodes/command_line/serving/feed_worker.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "nodes/cluster/reads/record_selection.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/subscriptions/stored_feed.hpp"

#include <caf/actor_system.hpp>
#include <caf/telemetry/metric_registry.hpp>

#include <algorithm>
#include <chrono>
#include <functional>
#include <ranges>

namespace touchline::nodes {

namespace {

constexpr std::chrono::milliseconds feed_look_interval{250};
constexpr int64_t longest_feed_retry_ms = 2'000;

/// Before runtime revision 5, the node that leads the list of feeds collects all of them.
bool divides_feeds(const actors::router& routes) {
  constexpr uint32_t first_revision = 5;
  return routes.revisions().runtime >= first_revision;
}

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
  if (!may_have_work()) {
    retries_.clear();
    stop_collecting();
    access_.reset();
    return;
  }
  if (!retries_.may_try())
    return;
  const auto done = collect();
  if (!thread_.is_ending())
    retries_.record({}, "collecting events for subscriptions", done);
}

bool feed_worker::leads(uint32_t partition) const {
  return static_cast<bool>(host_.runtime.routes().here(partition));
}

bool feed_worker::leads_list_of_feeds() const {
  return leads(host_.runtime.routes().index_of(actors::wanted_feeds_address));
}

bool feed_worker::may_have_work() const {
  const auto& routes = host_.runtime.routes();
  if (!routes.suspension().empty()
      || std::ranges::none_of(std::views::iota(0U, routes.partitions()),
                              std::bind_front(&feed_worker::leads, this)))
    return false;
  if (leads_list_of_feeds())
    return true;
  const auto lists
    = host_.runtime.store().addresses(std::string{actors::subscription_list::kind} + '/', {}, 1);
  return divides_feeds(routes) && lists && !lists->empty();
}

/// While the list cannot be read, the last one is used.
tl::expected<void, refusal> feed_worker::read_wanted() {
  const std::string address{actors::wanted_feeds_address};
  const bool is_here = leads_list_of_feeds();
  if (!is_here)
    if (auto connected = connect(); !connected || access_->partition_without_leader())
      return connected;
  const auto& from = is_here ? host_.runtime.store() : access_->store();
  const auto position = from.last_position(address).value_or(wanted_position_);
  if (position != wanted_position_)
    if (auto state = read_state_of<WantedFeeds>(from, address)) {
      wanted_ = std::move(*state);
      wanted_position_ = position;
    }
  return {};
}

tl::expected<void, refusal> feed_worker::connect() {
  if (access_)
    return {};
  return host_.connect([this] { return thread_.is_ending(); }).map([this](auto&& opened) {
    access_ = std::forward<decltype(opened)>(opened);
  });
}

WantedFeeds feed_worker::own_feeds() const {
  const auto& routes = host_.runtime.routes();
  const bool is_divided = divides_feeds(routes);
  WantedFeeds out;
  for (const auto& key : wanted_.feeds())
    if (is_divided ? leads(cluster::collecting_partition(key, routes.partitions()))
                   : leads_list_of_feeds())
      out.add_feeds(key);
  return out;
}

void feed_worker::stop_collecting() {
  if (!collector_)
    return;
  collector_.reset();
  show_lags();
}

tl::expected<void, refusal> feed_worker::collect() {
  for (;;) {
    if (auto read = read_wanted(); !read)
      return read;
    const auto own = own_feeds();
    if (own.feeds().empty()) {
      stop_collecting();
      if (leads_list_of_feeds())
        access_.reset();
      return {};
    }
    if (auto connected = connect(); !connected)
      return connected;
    if (!collector_)
      collector_.emplace(access_);
    const auto scans_before = collector_->scans();
    const auto has_more = collector_->collect(own);
    scans_->inc(static_cast<int64_t>(collector_->scans() - scans_before));
    if (!has_more)
      return tl::unexpected{has_more.error()};
    show_lags();
    if (!*has_more || thread_.is_ending() || !may_have_work())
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
