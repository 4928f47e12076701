#include "nodes/subscriptions/feed_scan.hpp"

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/partitions/storage_refusal.hpp"
#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/replacements.hpp"
#include "messages/runtime/access_policy.hpp"
#include "nodes/records/stream_ends.hpp"
#include "touchline/entity_access.hpp"

#include <algorithm>
#include <utility>

namespace touchline::nodes {

namespace {

constexpr int64_t feed_readable_timeout_ms = 2'000;
constexpr size_t feed_tombstone_page = 256;

tl::expected<void, refusal> wait_for_store(league_access& access) {
  if (access.wait_until_readable(feed_readable_timeout_ms))
    return {};
  return refuse(UNAVAILABLE, "The latest records have not been written to the store yet.");
}

void add_stream_end(std::vector<StreamEnd>& out, std::string address, uint64_t position) {
  out.emplace_back().set_address(std::move(address));
  out.back().set_position(position);
}

/// Tombstones come second, so that an entity that is deleted meanwhile is in one of the two lists.
storage::result<void> add_stream_ends(const storage::store& from, const std::string& prefix,
                                      std::vector<StreamEnd>& out) {
  auto living = stream_ends(from, prefix);
  if (!living)
    return tl::unexpected{std::move(living.error())};
  for (auto& x : *living)
    add_stream_end(out, std::move(x.address), x.position);
  // The list begins after the text that it is given, and the prefix may itself be an address.
  auto after = prefix + '\x7f';
  --after[prefix.size() - 1];
  for (;;) {
    const auto page = from.tombstones(after, feed_tombstone_page);
    if (!page)
      return tl::unexpected{page.error()};
    for (const auto& x : *page)
      if (x.address.starts_with(prefix))
        add_stream_end(out, x.address, x.position);
    if (page->size() < feed_tombstone_page || !page->back().address.starts_with(prefix))
      return {};
    after = page->back().address;
  }
}

storage::result<void> add_replacements(const storage::store& from, const std::string& tenant,
                                       std::vector<StreamEnd>& out) {
  if (tenant.empty())
    return add_stream_ends(from, std::string{actors::replacements::kind} + '/', out);
  for (const auto& address :
       {actors::replacements_address({}), actors::replacements_address(tenant)}) {
    const auto last = from.last_position(address);
    if (!last)
      return tl::unexpected{last.error()};
    if (*last > 0)
      add_stream_end(out, address, *last);
  }
  return {};
}

storage::result<uint64_t> end_of_stream(const storage::store& from, const std::string& address) {
  return from.last_position(address).and_then([&](uint64_t last) {
    return from.read_tombstone(address).map([last](const auto& tombstone) {
      return std::max(last, tombstone ? tombstone->position : 0);
    });
  });
}

} // namespace

tl::expected<std::vector<StreamEnd>, refusal> scan_streams(league_access& access,
                                                           const std::string& tenant) {
  if (auto ready = wait_for_store(access); !ready)
    return tl::unexpected{std::move(ready.error())};
  std::vector<StreamEnd> out;
  for (const auto& kind : actors::installed_kinds().all()) {
    if (!policy().has_live_events(kind.name))
      continue;
    const auto prefix = std::string{kind.name}.append("/").append(tenant);
    if (const auto added = add_stream_ends(access.store(), prefix, out); !added)
      return tl::unexpected{actors::to_refusal(added.error())};
  }
  if (!tenant.empty())
    std::erase_if(out,
                  [&tenant](const auto& x) { return policy().tenant_of(x.address()) != tenant; });
  if (const auto added = add_replacements(access.store(), tenant, out); !added)
    return tl::unexpected{actors::to_refusal(added.error())};
  return out;
}

tl::expected<FeedExtended, refusal> extend_feed(actors::client& client, const std::string& feed,
                                                std::span<const StreamEnd> ends) {
  FeedExtended all;
  do {
    const auto part = ends.first(std::min(ends.size(), max_feed_extension));
    ends = ends.subspan(part.size());
    FeedExtend message;
    message.set_feed(feed);
    message.mutable_ends()->Add(part.begin(), part.end());
    auto reply = client.ask(std::move(message));
    if (!reply)
      return reply;
    all.MergeFrom(*reply);
  } while (!ends.empty());
  return all;
}

tl::expected<FeedExtended, refusal> update_feed(league_access& access, actors::client& client,
                                                const std::string& tenant) {
  return scan_streams(access, tenant).and_then([&](const std::vector<StreamEnd>& ends) {
    return extend_feed(client, feed_key(tenant), ends);
  });
}

tl::expected<void, refusal> correct_feed(league_access& access, actors::client& client,
                                         const std::string& feed, const FeedExtended& reply) {
  if (reply.ahead().empty())
    return {};
  if (auto ready = wait_for_store(access); !ready)
    return ready;
  for (const auto& known : reply.ahead()) {
    const auto last = end_of_stream(access.store(), known.address());
    if (!last)
      return tl::unexpected{actors::to_refusal(last.error())};
    if (*last >= known.position())
      continue;
    FeedExtend message;
    message.set_feed(feed);
    *message.add_shortened() = known;
    message.mutable_shortened(0)->set_position(*last);
    if (auto done = client.ask(std::move(message)); !done)
      return tl::unexpected{std::move(done.error())};
  }
  return {};
}

} // namespace touchline::nodes
