#include "nodes/front/webhooks/webhook_watch.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "actors/runtime/subscriptions/webhook_rules.hpp"
#include "nodes/subscriptions/stored_feed.hpp"
#include "nodes/telemetry/shown_metrics.hpp"

#include <utility>

namespace touchline::front {

webhook_watch::webhook_watch(model_keeper& keeper)
  : read_model{keeper,
               {std::string{actors::feed::kind}, std::string{actors::subscription_list::kind}}},
    models_{keeper} {}

void webhook_watch::hasten() {
  // If the query fails, the keeper still reads the changes in the background.
  if (has_news_.exchange(false))
    models_.ask([this] { return refresh_all(); }, [](const problem&) {});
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
        retrying += x.status.failures() > 0 ? 1 : 0;
      else if (x.status.pause() != WebhookStatus::BY_OWNER)
        ++stopped;
    }
  nodes::show_gauge(system, "front-webhooks-retrying",
                    "Webhooks of the cluster whose last delivery failed.", retrying);
  nodes::show_gauge(system, "front-webhooks-paused",
                    "Webhooks of the cluster that were paused automatically.", stopped);
}

std::string webhook_watch::key_of(const std::string& address) const {
  return address.substr(address.find('/') + 1);
}

bool webhook_watch::is_affected_by(std::string_view kind, const Record& record) const {
  has_news_ = true;
  return read_model::is_affected_by(kind, record);
}

bool webhook_watch::update(const std::string& address) {
  const auto key = key_of(address);
  if (address == nodes::feed_address(key))
    return update_length(key);
  Subscriptions all;
  if (!load(address, all))
    return false;
  std::map<std::string, watched_webhook> webhooks;
  for (const auto& x : all.subscriptions())
    if (x.has_webhook())
      webhooks[x.name()] = {x.position(), x.webhook().status()};
  {
    const std::lock_guard guard{mutex_};
    if (webhooks.empty())
      feeds_.erase(key);
    else
      feeds_[key].webhooks = std::move(webhooks);
  }
  return update_length(key);
}

bool webhook_watch::update_length(const std::string& feed) {
  const auto found = feeds_.find(feed);
  if (found == feeds_.end())
    return true;
  const auto end = nodes::read_feed_end(store(), feed);
  if (!end)
    return tolerates(end.error());
  const std::lock_guard guard{mutex_};
  found->second.length = end->length;
  return true;
}

void webhook_watch::clear() {
  const std::lock_guard guard{mutex_};
  feeds_.clear();
}

size_t webhook_watch::size() const {
  size_t out = 0;
  for (const auto& [key, feed] : feeds_)
    out += feed.webhooks.size();
  return out;
}

} // namespace touchline::front
