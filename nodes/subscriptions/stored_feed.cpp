#include "nodes/subscriptions/stored_feed.hpp"

#include "actors/runtime/subscriptions/feed.hpp"
#include "messages/runtime/record.pb.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace touchline::nodes {

namespace {

/// One record of a feed's stream.
struct feed_step {
  FeedEvent change;
  int64_t handled_ms = 0;

  uint64_t length_after() const {
    auto out = change.start();
    for (const auto& range : change.ranges())
      out += range.count();
    return out;
  }
};

/// Nothing for a record without an event, such as that of an erasure.
std::optional<feed_step> feed_step_of(std::string_view bytes) {
  Record record;
  feed_step out;
  if (!record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size())) || record.event().empty()
      || !out.change.ParseFromString(record.event(0)))
    return std::nullopt;
  out.handled_ms = record.handled_ms();
  return out;
}

/// The last step up to a position of the feed's stream; an empty one if there is none.
storage::result<feed_step> feed_step_until(const storage::store& from, const std::string& address,
                                           uint64_t position) {
  for (; position > 0; --position) {
    const auto read = from.read_record(address, position);
    if (!read)
      return tl::unexpected{read.error()};
    const auto& bytes = *read;
    if (!bytes)
      return tl::unexpected{
        storage::storage_error{storage::error_code::closed, address + " cannot be read yet"}};
    if (auto step = feed_step_of(*bytes))
      return std::move(*step);
  }
  return feed_step{};
}

/// The position of the record that added the entry after `after`. Most consumers are near the end,
/// so the search starts there with steps that double.
storage::result<uint64_t> find_feed_step(const storage::store& from, const std::string& address,
                                         uint64_t last, uint64_t after) {
  uint64_t before = 0;
  auto found = last;
  for (uint64_t distance = 1; found - before > 1; distance *= 2) {
    const auto probe = found - std::min(distance, (found - before) / 2);
    distance = std::min(distance, last);
    const auto step = feed_step_until(from, address, probe);
    if (!step)
      return tl::unexpected{step.error()};
    (step->length_after() > after ? found : before) = probe;
  }
  return found;
}

void add_feed_entries(const feed_step& step, uint64_t after, size_t limit,
                      std::vector<feed_entry>& out) {
  auto start = step.change.start();
  for (const auto& range : step.change.ranges()) {
    for (auto i = after > start ? after - start : 0; i < range.count() && out.size() < limit; ++i)
      out.push_back({range.address(), range.first() + i, step.handled_ms});
    start += range.count();
  }
}

} // namespace

std::string feed_address(const std::string& feed) {
  return std::string{actors::feed::kind} + '/' + feed;
}

storage::result<feed_end> read_feed_end(const storage::store& from, const std::string& feed) {
  auto positions = shown_positions::read(from, feed);
  if (!positions)
    return tl::unexpected{std::move(positions.error())};
  const auto address = feed_address(feed);
  return from.last_position(address).and_then([&](uint64_t last) {
    return feed_step_until(from, address, last).map([&](const feed_step& step) {
      return feed_end{step.length_after(), step.change.is_full(), last, std::move(*positions)};
    });
  });
}

storage::result<std::vector<feed_entry>> read_feed(const storage::store& from,
                                                   const std::string& feed, const feed_end& end,
                                                   uint64_t after, size_t limit) {
  std::vector<feed_entry> out;
  if (after >= end.length)
    return out;
  limit = std::min<uint64_t>(limit, end.length - after);
  const auto address = feed_address(feed);
  const auto first = find_feed_step(from, address, end.stream_position, after);
  if (!first)
    return tl::unexpected{first.error()};
  // A record can hold thousands of entries, or one.
  storage::read_limits page{.max_records = 1};
  for (auto next = *first; out.size() < limit; page.max_records *= 2) {
    const auto progress
      = from.read_stream(address, next, page, [&](uint64_t, std::string_view bytes) {
          if (const auto step = feed_step_of(bytes))
            add_feed_entries(*step, after, limit, out);
          return out.size() < limit;
        });
    if (!progress)
      return tl::unexpected{progress.error()};
    if (progress->at_end)
      break;
    next = progress->next_position;
  }
  // A record from before a restore is either there or lost, so nobody needs to wait for it.
  if (const auto& spans = end.positions.spans(); !spans.empty())
    for (size_t i = 0; i < out.size() && after + i < spans.back().after(); ++i)
      out[i].added_ms = 0;
  return out;
}

} // namespace touchline::nodes
