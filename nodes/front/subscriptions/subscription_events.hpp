// The events of a subscription, as CloudEvents.
#pragma once

#include "messages/runtime/subscriptions.hpp"
#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "nodes/subscriptions/stored_feed.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::front {

/// A page ends after this many events or bytes, or after this many records whatever their events.
inline constexpr size_t max_page_events = 1'000;
inline constexpr size_t max_page_bytes = size_t{4} << 20;
inline constexpr size_t max_page_records = 5'000;

/// An event in the JSON format of CloudEvents 1.0.
struct cloud_event {
  /// In the feed. `json` has the position that subscribers see.
  uint64_t position = 0;
  /// The same for every subscription and every delivery. It has only letters, digits and "_".
  std::string id;
  /// The name of the message that caused it.
  std::string type;
  /// For a chat group, its message instead.
  std::string json;
};

/// Writes an event. `data` is JSON.
cloud_event make_cloud_event(uint64_t position, std::string id, std::string type,
                             const std::string& subject, int64_t time_ms, std::string_view data);

struct event_page {
  std::vector<cloud_event> events;
  /// The position to acknowledge after them. It also covers the records that were left out.
  uint64_t position = 0;
  /// The records after `position`.
  uint64_t lag = 0;
  nodes::feed_end end;
};

/// Up to `limit` events after a position that pass the subscription's filter and that `owner` may
/// see now. A page can be empty although `lag` is not 0. It never passes a record that it could not
/// read or judge: it ends before it, or fails if that is the first. The events of a webhook without
/// `private_data` have only what a visitor may see. Blocks.
tl::expected<event_page, problem> read_events(gateway& services, gateway_hooks& hooks,
                                              const Grant& owner, const std::string& feed,
                                              const Subscription& subscription, uint64_t after,
                                              size_t limit);

} // namespace touchline::front
