#include "nodes/front/subscriptions/subscription_events.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "actors/runtime/subscriptions/replacements.hpp"
#include "messages/runtime/access_policy.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/subscriptions/chat_message.hpp"
#include "nodes/front/subscriptions/subscription_requests.hpp"
#include "nodes/records/flow_text.hpp"
#include "nodes/subscriptions/feed_records.hpp"
#include "text/program_name.hpp"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <algorithm>
#include <map>
#include <memory>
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
  event_selector(gateway_hooks& hooks, const Grant& owner, const std::string& feed,
                 const Subscription& subscription, nodes::event_filter filter,
                 const nodes::shown_positions& positions)
    : hooks_{hooks},
      owner_{owner},
      reader_{subscription.has_webhook() && !subscription.webhook().private_data()
                ? Grant::default_instance()
                : owner},
      filter_{std::move(filter)},
      positions_{positions},
      history_end_{subscription.history_end()},
      has_one_tenant_{!tenant_of_feed(feed).empty()},
      hook_{subscription.webhook()} {
    if (hook_.has_chat())
      writer_ = hooks.make_chat_writer(tenant_of_feed(feed), hook_.chat().language(),
                                       hook_.chat().topic());
  }

  /// Nothing if the entry has no event for this subscription.
  tl::expected<std::optional<cloud_event>, problem> select(nodes::feed_records& records,
                                                           const nodes::feed_entry& entry,
                                                           uint64_t position) {
    const auto is_history = position <= history_end_;
    const auto event = nodes::is_replacement(entry.address)
                         ? replacement_of(records, entry, is_history)
                         : change_of(records, entry, is_history);
    if (!event)
      return tl::unexpected{event.error()};
    const auto& found = *event;
    if (!found)
      return std::nullopt;
    auto out = make_cloud_event(positions_.shown(position), event_id_of(entry, found->handled_ms),
                                found->message, entry.address, found->handled_ms, found->data);
    out.position = position;
    if (hook_.has_chat())
      return for_chat(entry, std::move(out));
    return out;
  }

private:
  using selection = tl::expected<std::optional<nodes::league_event>, problem>;

  tl::expected<std::optional<cloud_event>, problem> for_chat(const nodes::feed_entry& entry,
                                                             cloud_event event) {
    if (!writer_)
      return std::nullopt;
    const auto sentences = writer_->sentences(entry.address, entry.position);
    if (!sentences)
      return tl::unexpected{sentences.error()};
    if (sentences->empty())
      return std::nullopt;
    event.json = chat_message(hook_.chat().service(), *sentences, *writer_);
    return event;
  }

  static tl::expected<cluster::TailRecord, problem> record_of(nodes::feed_records& records,
                                                              const nodes::feed_entry& entry) {
    return records.take(entry)
      .map_error([](const refusal& why) { return problem_of(why); })
      .map([&entry](std::string bytes) {
        cluster::TailRecord stored;
        stored.set_address(entry.address);
        stored.set_position(entry.position);
        stored.set_record(std::move(bytes));
        return stored;
      });
  }

  selection change_of(nodes::feed_records& records, const nodes::feed_entry& entry,
                      bool is_history) {
    if (!filter_.wants_entity(entry.address))
      return std::nullopt;
    const auto& view = view_of(entry.address);
    if (view.is_assumed && !policy().sees_all(reader_, policy().tenant_of(entry.address)))
      return tl::unexpected{wrong(UNAVAILABLE, records_unavailable())};
    if (!view.may_follow(owner_) || (view.is_unpublished && &reader_ != &owner_))
      return std::nullopt;
    const auto stored = record_of(records, entry);
    if (!stored)
      return tl::unexpected{stored.error()};
    const auto is_undone = records.is_undone_deletion(entry, stored->record());
    if (!is_undone)
      return tl::unexpected{problem_of(is_undone.error())};
    if (*is_undone)
      return std::nullopt;
    auto event = nodes::event_of(
      *stored, nodes::max_fact_bytes, [&](auto& fact) { view.filter(reader_, fact); },
      nodes::deletions::reported,
      is_history ? nodes::loaded_records::reported : nodes::loaded_records::ignored);
    if (event && !filter_.wants(*event))
      event.reset();
    return event;
  }

  /// It passes every filter. A subscription that reads the history has no outdated data.
  selection replacement_of(nodes::feed_records& records, const nodes::feed_entry& entry,
                           bool is_history) {
    if (is_history)
      return std::nullopt;
    const auto tenant = actors::tenant_of_replacements(entry.address);
    if (!has_one_tenant_ && !tenant.empty() && !policy().sees_all(owner_, tenant)) {
      const auto& view = view_of(nodes::ruling_address(entry.address));
      if (view.is_assumed)
        return tl::unexpected{wrong(UNAVAILABLE, records_unavailable())};
      if (!view.may_follow(owner_))
        return std::nullopt;
    }
    return record_of(records, entry).map(nodes::replacement_event_of);
  }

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
  const nodes::shown_positions& positions_;
  const uint64_t history_end_;
  const bool has_one_tenant_;
  const Webhook& hook_;
  std::shared_ptr<chat_writer> writer_;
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
  event_selector selector{hooks, owner, feed, subscription, std::move(*filter), end->positions};
  event_page page{.events = {}, .position = after, .end = *end};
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
