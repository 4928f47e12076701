// Feeds, which give the records of many entities one order, and the list of those that are in use.
#pragma once

#include "messages/runtime/feed_key.hpp"
#include "messages/runtime/feeds.hpp"
#include "touchline/entity.hpp"

#include <cstddef>
#include <string>
#include <string_view>

namespace touchline::actors {

/// The entities that one feed can follow, including deleted ones. It leaves out further ones, and
/// its subscriptions report that.
inline constexpr size_t max_feed_entities = 500'000;

inline constexpr std::string_view wanted_feeds_address = "event-feeds/cluster";

/// The kind "event-feed" of the context "operations". It knows how far it has each stream, so
/// anybody may tell it the same thing twice, and it adds every record exactly once.
struct feed {
  static constexpr std::string_view kind = "event-feed";
  using state = FeedState;
  using event = FeedEvent;
  using messages = message_list<FeedExtend>;

  static decided<event> decide(const state&, const FeedExtend&, const header&);
  static void apply(state&, const event&);
};

/// The kind "event-feeds" of the context "operations". The node that leads it extends the feeds.
struct wanted_feeds {
  static constexpr std::string_view kind = "event-feeds";
  using state = WantedFeeds;
  using event = FeedDemand;
  using messages = message_list<FeedDemand>;

  static decided<event> decide(const state&, const FeedDemand&, const header&);
  static void apply(state&, const event&);
};

} // namespace touchline::actors
