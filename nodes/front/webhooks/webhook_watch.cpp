#include "nodes/front/webhooks/webhook_watch.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "actors/runtime/subscriptions/webhook_rules.hpp"
#include "messages/runtime/catalogue.hpp"
#include "nodes/application/built_in_views.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/subscriptions/stored_feed.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <utility>

namespace touchline::front {

webhook_watch::webhook_watch(nodes::league_access& access, view_keeper& views)
  : access_{access},
    views_{views} {
  views.watch({std::string{actors::feed::kind}, std::string{actors::subscription_list::kind}},
              [this](const std::string& address, const auto*) {
                const std::lock_guard guard{mutex_};
                auto& to = kind_of(address) == actors::feed::kind ? extended_ : changed_;
                to.insert(address.substr(address.find('/') + 1));
              });
}

void webhook_watch::refresh() {
  constexpr int64_t timeout_ms = 1'000;
  std::unique_lock guard{mutex_};
  auto left = std::exchange(changed_, {});
  auto grown = std::exchange(extended_, {});
  guard.unlock();
  const auto reader = views_.reader({.timeout_ms = timeout_ms});
  // The first read makes sure that the keeper follows the logs before the store is listed.
  if (!left.empty() && reader->count(nodes::webhook_view)
      && access_.wait_until_readable(timeout_ms))
    while (!left.empty()
           && (left.begin()->empty() ? mark_all_feeds() : read_webhooks(*reader, *left.begin())))
      left.erase(left.begin());
  if (!grown.empty() && access_.wait_until_readable(timeout_ms))
    while (!grown.empty() && read_new_length(*grown.begin()))
      grown.erase(grown.begin());
  guard.lock();
  changed_.merge(left);
  extended_.merge(grown);
}

std::vector<webhook_id> webhook_watch::due(int64_t time_ms) const {
  std::vector<webhook_id> out;
  const std::lock_guard guard{mutex_};
  for (const auto& [key, feed] : feeds_)
    for (const auto& [name, x] : feed.webhooks)
      if (x.position < feed.length && actors::is_webhook_ready(x.status, time_ms))
        out.push_back({key, name});
  return out;
}

bool webhook_watch::has_changed(const webhook_id& id, uint64_t version) const {
  const std::lock_guard guard{mutex_};
  const auto feed = feeds_.find(id.feed);
  if (feed == feeds_.end())
    return true;
  const auto found = feed->second.webhooks.find(id.name);
  return found == feed->second.webhooks.end() || found->second.status.version() > version;
}

void webhook_watch::show_metrics(caf::actor_system& system) const {
  uint64_t retrying = 0;
  uint64_t stopped = 0;
  const std::lock_guard guard{mutex_};
  for (const auto& [key, feed] : feeds_)
    for (const auto& [name, x] : feed.webhooks) {
      if (x.status.pause() == WebhookStatus::NOT_PAUSED)
        retrying += x.status.failures() > 0 ? 1U : 0U;
      else if (x.status.pause() != WebhookStatus::BY_OWNER)
        ++stopped;
    }
  nodes::show_gauge(system, "front-webhooks-retrying",
                    "Webhooks of the cluster whose last delivery failed.", retrying);
  nodes::show_gauge(system, "front-webhooks-paused",
                    "Webhooks of the cluster that were paused automatically.", stopped);
}

bool webhook_watch::mark_all_feeds() {
  const auto prefix = std::string{actors::subscription_list::kind} + '/';
  const auto addresses = nodes::addresses_with(access_.store(), prefix);
  if (!addresses)
    return false;
  const std::lock_guard guard{mutex_};
  for (const auto& address : *addresses)
    changed_.insert(address.substr(prefix.size()));
  for (const auto& [key, feed] : feeds_)
    changed_.insert(key);
  return true;
}

bool webhook_watch::read_webhooks(view_reader& reader, const std::string& feed) {
  watched_feed found;
  const auto add = [&found](const Subscription& x) {
    found.webhooks[x.name()] = {x.position(), x.webhook().status()};
    return true;
  };
  if (!reader.each(nodes::webhook_view, {.prefix = feed}, add))
    return false;
  if (!found.webhooks.empty()) {
    const auto length = length_of(feed);
    if (!length)
      return false;
    found.length = *length;
  }
  const std::lock_guard guard{mutex_};
  if (found.webhooks.empty())
    feeds_.erase(feed);
  else
    feeds_[feed] = std::move(found);
  return true;
}

/// Only `refresh` changes `feeds_`, so it can read them without the mutex.
bool webhook_watch::read_new_length(const std::string& feed) {
  const auto known = feeds_.find(feed);
  if (known == feeds_.end())
    return true;
  const auto length = length_of(feed);
  const std::lock_guard guard{mutex_};
  known->second.length = length.value_or(known->second.length);
  return length.has_value();
}

std::optional<uint64_t> webhook_watch::length_of(const std::string& feed) const {
  const auto end = nodes::read_feed_end(access_.store(), feed);
  // One damaged feed must not stop the webhooks of all others.
  if (!end && end.error().code != storage::error_code::damaged)
    return std::nullopt;
  return end ? end->length : 0;
}

} // namespace touchline::front
