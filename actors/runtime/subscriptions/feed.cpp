#include "actors/runtime/subscriptions/feed.hpp"

#include <algorithm>
#include <optional>
#include <unordered_map>
#include <utility>

#include <xxhash.h>

namespace touchline::actors {

namespace {

uint64_t stream_hash(const std::string& address) {
  return XXH3_64bits(address.data(), address.size());
}

/// A feed's positions, with the changes of the decision that is being made.
class feed_positions {
public:
  explicit feed_positions(const FeedState& stored) : stored_{stored} {}

  std::optional<uint64_t> find(const std::string& address) const {
    const auto hash = stream_hash(address);
    if (const auto own = changed_.find(hash); own != changed_.end())
      return own->second;
    const auto found = stored_.positions().find(hash);
    return found == stored_.positions().end() ? std::nullopt : std::optional{found->second};
  }

  void set(const StreamEnd& end) {
    added_ += find(end.address()) ? 0U : 1U;
    changed_[stream_hash(end.address())] = end.position();
  }

  bool is_full() const { return stored_.positions().size() + added_ >= max_feed_entities; }

private:
  const FeedState& stored_;
  std::unordered_map<uint64_t, uint64_t> changed_;
  size_t added_ = 0;
};

void add_range(FeedEvent& change, const std::string& address, uint64_t first, uint64_t count) {
  auto& ranges = *change.mutable_ranges();
  if (ranges.empty() || ranges.rbegin()->address() != address) {
    ranges.Add()->set_address(address);
    ranges.rbegin()->set_first(first);
  }
  ranges.rbegin()->set_count(ranges.rbegin()->count() + count);
}

} // namespace

decided<FeedEvent> feed::decide(const state& own, const FeedExtend& message, const header&) {
  feed_positions positions{own};
  event change;
  change.set_start(own.length());
  change.set_is_full(own.is_full());
  for (const auto& end : message.shortened())
    if (end.position() < positions.find(end.address()).value_or(0)) {
      positions.set(end);
      *change.add_shortened() = end;
    }
  FeedExtended reply;
  reply.set_length(own.length());
  for (const auto& end : message.ends()) {
    const auto found = positions.find(end.address());
    const auto known = found.value_or(0);
    if (known > end.position()) {
      *reply.add_ahead() = end;
      reply.mutable_ahead()->rbegin()->set_position(known);
    } else if (!found && positions.is_full()) {
      change.set_is_full(true);
    } else if (known < end.position()) {
      add_range(change, end.address(), known + 1, end.position() - known);
      reply.set_length(reply.length() + end.position() - known);
      positions.set(end);
    }
  }
  reply.set_is_full(change.is_full());
  decision<event> out;
  if (!change.ranges().empty() || !change.shortened().empty() || change.is_full() != own.is_full())
    out.record(std::move(change));
  return out.answer_with(reply);
}

void feed::apply(state& own, const event& change) {
  auto& positions = *own.mutable_positions();
  for (const auto& end : change.shortened())
    positions[stream_hash(end.address())] = end.position();
  for (const auto& range : change.ranges()) {
    positions[stream_hash(range.address())] = range.first() + range.count() - 1;
    own.set_length(own.length() + range.count());
  }
  own.set_is_full(change.is_full());
}

decided<FeedDemand> wanted_feeds::decide(const state&, const FeedDemand& message, const header&) {
  return decision<event>{}.record(message);
}

void wanted_feeds::apply(state& own, const event& change) {
  auto& feeds = *own.mutable_feeds();
  feeds.erase(std::remove(feeds.begin(), feeds.end(), change.feed()), feeds.end());
  if (!change.is_wanted())
    return;
  *feeds.Add() = change.feed();
  std::sort(feeds.begin(), feeds.end());
}

} // namespace touchline::actors
