// Reads a feed from the store, without its entity.
#pragma once

#include "messages/runtime/feeds.hpp"
#include "nodes/subscriptions/shown_positions.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace touchline::nodes {

/// The address of a feed's entity.
std::string feed_address(const std::string& feed);

/// How far a feed has come.
struct feed_end {
  /// The number of records in it, which is also the position of the last one.
  uint64_t length = 0;
  /// It leaves out new entities.
  bool is_full = false;
  /// The last position of the feed's own stream.
  uint64_t stream_position = 0;
  shown_positions positions = {};
};

/// The records of a feed after a position.
inline uint64_t lag_of(uint64_t length, uint64_t position) {
  return length > position ? length - position : 0;
}

storage::result<feed_end> read_feed_end(const storage::store& from, const std::string& feed);

/// A record that a feed refers to.
struct feed_entry {
  std::string address;
  /// In the entity's stream.
  uint64_t position = 0;
  /// When the feed took it, in milliseconds since 1970; 0 if that was before a restore.
  int64_t added_ms = 0;
};

/// Up to `limit` entries, starting with the one at the position `after` + 1.
storage::result<std::vector<feed_entry>> read_feed(const storage::store& from,
                                                   const std::string& feed, const feed_end& end,
                                                   uint64_t after, size_t limit);

} // namespace touchline::nodes
