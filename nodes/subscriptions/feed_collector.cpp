#include "nodes/subscriptions/feed_collector.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/entities/tenant_loader.hpp"
#include "actors/runtime/entities/tenant_marker.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/replacements.hpp"
#include "actors/runtime/subscriptions/subscription_list.hpp"
#include "messages/runtime/access_policy.hpp"
#include "messages/runtime/record.pb.h"
#include "nodes/cluster/reads/record_selection.hpp"
#include "nodes/subscriptions/feed_scan.hpp"
#include "touchline/entity_access.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <functional>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr int64_t feed_command_timeout_ms = 5'000;

/// For more feeds, one scan of everything is quicker than a scan of each.
constexpr size_t max_separate_scans = 8;

constexpr std::string_view owner_kind = "identity";

/// Whether entities of a kind say that a tenant is deleted or is being loaded.
bool is_about_tenants(std::string_view kind) {
  return kind == actors::tenant_marker::kind || kind == actors::tenant_loader::kind;
}

/// A load also marks its tenant as deleted, but only while it holds the lock. The marker and the
/// lock are read in one partition. If the marker changes in between, the next check decides.
storage::result<bool> is_deleted_for_good(const league_access& access, const std::string& tenant) {
  const auto& from = access.store();
  const auto partitions = access.routes().partitions();
  const auto partition = access.routes().index_of(std::string{actors::first_loader_address});
  const auto marker = actors::marker_address(tenant, partition, partitions);
  return from.last_position(marker).and_then([&](uint64_t before) {
    return actors::is_tenant_deleted(from, tenant, partition, partitions)
      .and_then([&](bool is_deleted) {
        return is_deleted ? actors::is_tenant_loading(from, tenant).map(std::logical_not{}) : false;
      })
      .and_then([&](bool is_over) {
        return from.last_position(marker).map([&](uint64_t x) { return is_over && x == before; });
      });
  });
}

/// With `partitions`, leaders leave out the records for the feeds that other nodes collect.
cluster::log_follower follow_for_feeds(std::shared_ptr<league_access> access,
                                       const std::set<uint32_t>& partitions,
                                       const cluster::log_cursors& from) {
  cluster::log_filter filter;
  cluster::TailSelection selection;
  selection.set_build(view_build());
  selection.mutable_feed_partition()->Add(partitions.begin(), partitions.end());
  selection.add_removal_kind(std::string{owner_kind});
  for (const auto& kind : actors::installed_kinds().all()) {
    const bool is_for_all = kind.name == actors::replacements::kind || is_about_tenants(kind.name);
    if (is_for_all)
      selection.add_whole_kind(std::string{kind.name});
    if (is_for_all || policy().has_live_events(kind.name) || kind.name == owner_kind
        || kind.name == actors::subscription_list::kind)
      filter.kinds.emplace_back(kind.name);
  }
  if (!partitions.empty())
    filter.selection = std::move(selection);
  return {std::bind_front(&league_access::tail, std::move(access)), filter, from};
}

} // namespace

feed_collector::feed_collector(std::shared_ptr<league_access> access)
  : access_{std::move(access)},
    client_{access_->system(),
            access_->routes(),
            actors::system_clock(),
            {.deadline_ms = feed_command_timeout_ms}},
    logs_{follow_for_feeds(access_, {}, {})} {}

tl::expected<bool, refusal> feed_collector::collect(const WantedFeeds& wanted) {
  std::erase_if(feeds_, [&wanted](const auto& x) {
    return !std::binary_search(wanted.feeds().begin(), wanted.feeds().end(), x.first);
  });
  for (const auto& key : wanted.feeds())
    // Another collector may have had it, and may have missed the end of an owner.
    may_have_orphans_ = feeds_.try_emplace(key).second || may_have_orphans_;
  select_records();
  if (const auto now_ms = actors::system_clock().steady_ms(); now_ms >= next_scan_ms_) {
    next_scan_ms_ = now_ms + feed_scan_interval_ms;
    logs_.seek({});
  }
  return find_log_ends()
    .and_then([this] { return scan_unless_paused(); })
    .and_then([this] { return follow_logs(); })
    .and_then([this](bool has_more) {
      return read_lists().and_then([this] { return delete_orphans(); }).map([has_more] {
        return has_more;
      });
    });
}

/// A feed that widens the selection is new, and its scan finds what was left out before.
void feed_collector::select_records() {
  std::set<uint32_t> partitions;
  // The cluster's feed needs all records.
  if (!feeds_.contains(feed_key({})))
    for (const auto& [key, feed] : feeds_)
      partitions.insert(cluster::collecting_partition(key, access_->routes().partitions()));
  if (partitions.size() == access_->routes().partitions())
    partitions.clear();
  if (std::exchange(selected_, partitions) != partitions)
    logs_ = follow_for_feeds(access_, partitions, logs_.cursors());
}

/// The logs are read from here on, and a scan finds what came before.
tl::expected<void, refusal> feed_collector::find_log_ends() {
  if (!logs_.cursors().empty())
    return {};
  if (auto moved = logs_.skip_to_ends(); !moved)
    return moved;
  for (auto& [key, feed] : feeds_)
    feed.needs_scan = feed.needs_list = true;
  may_have_orphans_ = true;
  return {};
}

tl::expected<void, refusal> feed_collector::scan_unless_paused() {
  const auto& time = actors::system_clock();
  const auto began_ms = time.steady_ms();
  if (began_ms < scans_paused_until_ms_)
    return {};
  auto done = scan();
  if (const auto took_ms = time.steady_ms() - began_ms; took_ms > long_feed_scan_ms)
    scans_paused_until_ms_ = began_ms + took_ms + std::min(4 * took_ms, max_feed_scan_pause_ms);
  return done;
}

tl::expected<void, refusal> feed_collector::scan() {
  std::vector<std::string> tenants;
  for (const auto& [key, feed] : feeds_)
    if (feed.needs_scan)
      tenants.push_back(tenant_of_feed(key));
  if (tenants.size() > max_separate_scans || std::ranges::count(tenants, "") > 0)
    return scan_tenant({});
  for (const auto& tenant : tenants)
    if (auto done = scan_tenant(tenant); !done)
      return done;
  return {};
}

tl::expected<void, refusal> feed_collector::scan_tenant(const std::string& tenant) {
  const auto ends = scan_streams(*access_, tenant);
  if (!ends)
    return tl::unexpected{ends.error()};
  ++scans_;
  feed_additions additions;
  for (const auto& end : *ends)
    assign(end, additions);
  for (auto& [key, feed] : feeds_) {
    if (!feed.needs_scan || (!tenant.empty() && key != feed_key(tenant)))
      continue;
    const auto reply = extend(key, additions[key]);
    if (!reply)
      return tl::unexpected{reply.error()};
    if (auto done = correct_feed(*access_, client_, key, *reply); !done)
      return done;
    feed.needs_scan = false;
  }
  return {};
}

tl::expected<bool, refusal> feed_collector::follow_logs() {
  const auto before = logs_.cursors();
  const auto step = logs_.poll();
  if (!step)
    return tl::unexpected{step.error()};
  if (step->has_gap() || step->is_reset) {
    logs_.seek({});
    return true;
  }
  const auto added = add_records(step->batch);
  if (!added)
    logs_.seek(before);
  return added.map([&step] { return step->has_more; });
}

tl::expected<void, refusal> feed_collector::add_records(const cluster::TailBatch& batch) {
  std::vector<std::pair<int64_t, StreamEnd>> by_time;
  Record record;
  for (const auto& x : batch.record()) {
    const auto kind = kind_of(x.address());
    record.ParseFromString(x.record());
    if (kind == owner_kind || is_about_tenants(kind)) {
      may_have_orphans_ = may_have_orphans_ || record.ends_entity() || kind != owner_kind;
    } else if (kind != actors::subscription_list::kind) {
      auto& end = by_time.emplace_back(record.handled_ms(), StreamEnd{}).second;
      end.set_address(x.address());
      end.set_position(x.position());
    } else if (const auto at = feeds_.find(x.address().substr(kind.size() + 1));
               at != feeds_.end()) {
      at->second.needs_list = true;
    }
  }
  // The feed keeps each entity's records in order even if a clock went back.
  std::ranges::stable_sort(by_time, {}, [](const auto& x) { return x.first; });
  feed_additions additions;
  for (const auto& [time_ms, end] : by_time)
    assign(end, additions);
  for (const auto& [key, ends] : additions)
    if (const auto reply = extend(key, ends); !reply)
      return tl::unexpected{reply.error()};
  return {};
}

/// A record belongs to the feed of its tenant and to that of the cluster. The cluster's own
/// replacements belong to every feed.
void feed_collector::assign(const StreamEnd& end, feed_additions& out) const {
  const auto add = [&](const std::string& key) {
    if (feeds_.contains(key))
      out[key].push_back(end);
  };
  if (end.address() == actors::replacements_address({})) {
    for (const auto& [key, feed] : feeds_)
      add(key);
    return;
  }
  add(feed_key({}));
  const auto tenant = kind_of(end.address()) == actors::replacements::kind
                        ? actors::tenant_of_replacements(end.address())
                        : policy().tenant_of(end.address());
  if (!tenant.empty())
    add(feed_key(tenant));
}

tl::expected<FeedExtended, refusal> feed_collector::extend(const std::string& feed,
                                                           const std::vector<StreamEnd>& ends) {
  auto reply = extend_feed(client_, feed, ends);
  if (!reply)
    return reply;
  auto& own = feeds_.at(feed);
  own.length = reply->length();
  if (!std::exchange(own.is_full, reply->is_full()) && own.is_full)
    spdlog::error("the feed {} has reached its limit of {} entities, so its subscriptions miss the "
                  "events of new ones",
                  feed, actors::max_feed_entities);
  return reply;
}

tl::expected<void, refusal> feed_collector::read_lists() {
  for (auto& [key, feed] : feeds_) {
    if (!feed.needs_list)
      continue;
    SubscriptionList question;
    question.set_feed(key);
    auto list = client_.ask(std::move(question));
    if (!list)
      return tl::unexpected{std::move(list.error())};
    feed.subscriptions = std::move(*list);
    feed.needs_list = false;
  }
  return {};
}

/// A subscription ends with its owner's account. Another administrator can take over a webhook, so
/// that stays for as long as its tenant does.
tl::expected<bool, refusal> feed_collector::is_orphan(const std::string& feed,
                                                      const Subscription& subscription) {
  const auto tenant = tenant_of_feed(feed);
  if (subscription.has_webhook() && tenant.empty())
    return false;
  if (subscription.has_webhook())
    return is_deleted_for_good(*access_, tenant).map_error([](const auto& why) {
      return actors::to_refusal(why);
    });
  AccountGet question;
  question.set_account(subscription.owner());
  const auto owner = client_.ask(std::move(question));
  // The owner's tenant is being loaded. The end of the load starts another check.
  if (owner || owner.error().code == CONFLICT)
    return false;
  if (owner.error().code != NOT_FOUND)
    return tl::unexpected{owner.error()};
  return true;
}

tl::expected<void, refusal> feed_collector::delete_orphans() {
  if (!may_have_orphans_ || !access_->wait_until_readable(feed_command_timeout_ms))
    return {};
  for (const auto& [key, feed] : feeds_)
    for (const auto& subscription : feed.subscriptions.subscriptions()) {
      const auto is_over = is_orphan(key, subscription);
      if (!is_over)
        return tl::unexpected{is_over.error()};
      if (!*is_over)
        continue;
      SubscriptionDelete order;
      order.set_feed(key);
      order.set_name(subscription.name());
      const auto done = client_.ask(std::move(order));
      if (!done && done.error().code != NOT_FOUND)
        return tl::unexpected{done.error()};
    }
  may_have_orphans_ = false;
  return {};
}

} // namespace touchline::nodes
