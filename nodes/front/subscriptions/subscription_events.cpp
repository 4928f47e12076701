#include "nodes/front/subscriptions/subscription_events.hpp"

#include "messages/runtime/access_policy.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/subscriptions/subscription_requests.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/subscriptions/feed_records.hpp"
#include "text/program_name.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include <xxhash.h>

namespace touchline::front {

namespace {

/// A restore to an earlier time reuses positions, so the record's time is part of the id.
std::string event_id_of(const nodes::feed_entry& entry, int64_t handled_ms) {
  const auto text = fmt::format("{}@{}@{}", entry.address, entry.position, handled_ms);
  const auto hash = XXH3_128bits(text.data(), text.size());
  return fmt::format("evt_{:016x}{:016x}", hash.high64, hash.low64);
}

/// Turns a feed's entries into the events that one owner gets.
class event_selector {
public:
  event_selector(gateway_hooks& hooks, const Grant& owner, const Grant& reader,
                 nodes::event_filter filter)
    : hooks_{hooks},
      owner_{owner},
      reader_{reader},
      filter_{std::move(filter)} {}

  /// Nothing if the entry has no event for this subscription.
  tl::expected<std::optional<cloud_event>, problem> select(nodes::feed_records& records,
                                                           const nodes::feed_entry& entry,
                                                           uint64_t position) {
    if (!filter_.wants_entity(entry.address))
      return std::nullopt;
    const auto& view = view_of(entry.address);
    if (view.is_assumed && !policy().sees_all(reader_, policy().tenant_of(entry.address)))
      return tl::unexpected{wrong(UNAVAILABLE, records_unavailable())};
    if (!view.may_follow(owner_))
      return std::nullopt;
    auto bytes = records.take(entry);
    if (!bytes)
      return tl::unexpected{problem_of(bytes.error())};
    cluster::TailRecord stored;
    stored.set_address(entry.address);
    stored.set_position(entry.position);
    stored.set_record(std::move(*bytes));
    const auto event = nodes::event_of(
      stored, nodes::max_fact_bytes, [&](auto& fact) { view.filter(reader_, fact); },
      nodes::deletions::reported);
    if (!event || !filter_.wants(*event))
      return std::nullopt;
    return make_cloud_event(position, event_id_of(entry, event->handled_ms), event->message,
                            entry.address, event->handled_ms, event->data);
  }

private:
  const entity_view& view_of(const std::string& address) {
    auto known = views_.find(address);
    if (known == views_.end())
      known = views_.emplace(address, hooks_.view_of(address)).first;
    return known->second;
  }

  gateway_hooks& hooks_;
  const Grant& owner_;
  /// Decides how much of each event is shown.
  const Grant& reader_;
  const nodes::event_filter filter_;
  std::map<std::string, entity_view> views_;
};

/// Adds the next `count` records' events to a page, and returns whether it has room for more.
tl::expected<bool, problem> extend_page(gateway& services, const std::string& feed,
                                        const nodes::feed_end& end, event_selector& selector,
                                        size_t count, size_t limit, event_page& page) {
  const auto entries = nodes::read_feed(services.access.store(), feed, end, page.position, count);
  if (!entries || entries->empty())
    return tl::unexpected{wrong(UNAVAILABLE, records_unavailable())};
  nodes::feed_records records{services.access, *entries};
  size_t bytes = 0;
  for (const auto& x : page.events)
    bytes += x.json.size();
  for (const auto& entry : *entries) {
    auto selected = selector.select(records, entry, page.position + 1);
    if (!selected)
      return tl::unexpected{std::move(selected.error())};
    ++page.position;
    if (auto& event = *selected) {
      bytes += event->json.size();
      page.events.push_back(std::move(*event));
    }
    if (page.events.size() >= limit || bytes >= max_page_bytes)
      return false;
  }
  return true;
}

} // namespace

cloud_event make_cloud_event(uint64_t position, std::string id, std::string type,
                             const std::string& subject, int64_t time_ms, std::string_view data) {
  auto time = nodes::time_text(std::max<int64_t>(time_ms, 1));
  std::ranges::replace(time, ' ', 'T');
  const nlohmann::ordered_json head{{"specversion", "1.0"},
                                    {"id", id},
                                    {"source", fmt::format("/{}", program_name())},
                                    {"type", type},
                                    {"subject", subject},
                                    {"time", time + 'Z'},
                                    {"sequence", fmt::format("{:020}", position)},
                                    {"datacontenttype", "application/json"}};
  auto json = head.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  json.pop_back();
  json.append(R"(,"data":)").append(data).append("}");
  return {position, std::move(id), std::move(type), std::move(json)};
}

tl::expected<event_page, problem> read_events(gateway& services, gateway_hooks& hooks,
                                              const Grant& owner, const std::string& feed,
                                              const Subscription& subscription, uint64_t after,
                                              size_t limit) {
  auto filter = filter_of(subscription);
  if (!filter)
    return tl::unexpected{std::move(filter.error())};
  const auto end = feed_end_of(services, feed);
  if (!end)
    return tl::unexpected{end.error()};
  const bool is_public = subscription.has_webhook() && !subscription.webhook().private_data();
  event_selector selector{hooks, owner, is_public ? Grant::default_instance() : owner,
                          std::move(*filter)};
  event_page page{
    .events = {}, .position = after, .length = end->length, .is_complete = !end->is_full};
  const auto last = std::min<uint64_t>(end->length, after + max_page_records);
  // The first read assumes that every record has an event.
  for (auto count = limit; page.position < last; count = max_page_events) {
    const auto has_room = extend_page(services, feed, *end, selector,
                                      std::min<uint64_t>(count, last - page.position), limit, page);
    if (!has_room && page.position == after)
      return tl::unexpected{has_room.error()};
    if (!has_room.value_or(false))
      break;
  }
  page.lag = nodes::lag_of(end->length, page.position);
  return page;
}

} // namespace touchline::front
