// The records of the log entries that a leader has just read for a follower with a selection. All
// gateways ask for the same entries within moments, and each needs only a few of their records.
#pragma once

#include "nodes/cluster/reads/record_selection.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// Beyond either limit the oldest entries are dropped, and are read from the log again if needed.
inline constexpr std::size_t max_recent_entry_bytes = std::size_t{16} << 20;
inline constexpr int64_t recent_entry_lifetime_ms = 2'000;

/// Only for committed entries, which never change. Not thread safe.
class recent_entries {
public:
  struct entry {
    std::vector<selectable_record> records;
    /// In the log.
    std::size_t bytes = 0;
  };

  /// Null if it is not cached. Pointers and references last until the next `add` or `expire`.
  entry* find(uint32_t partition, uint64_t index) {
    const auto found = entries_.find({partition, index});
    return found == entries_.end() ? nullptr : &found->second;
  }

  /// The entry must not be cached yet.
  entry& add(uint32_t partition, uint64_t index, entry added) {
    while (!ages_.empty() && bytes_ + cost_of(added) > max_recent_entry_bytes)
      drop_oldest();
    bytes_ += cost_of(added);
    ages_.emplace_back(now_ms_, key{partition, index});
    return entries_[{partition, index}] = std::move(added);
  }

  /// Call it before each use, with the steady clock's time.
  void expire(int64_t now_ms) {
    now_ms_ = now_ms;
    while (!ages_.empty() && now_ms - ages_.front().first >= recent_entry_lifetime_ms)
      drop_oldest();
  }

  std::size_t bytes() const noexcept { return bytes_; }

private:
  using key = std::pair<uint32_t, uint64_t>;

  static std::size_t cost_of(const entry& x) {
    return x.bytes + ((x.records.size() + 1) * sizeof(selectable_record));
  }

  void drop_oldest() {
    bytes_ -= cost_of(entries_.extract(ages_.front().second).mapped());
    ages_.pop_front();
  }

  std::map<key, entry> entries_;
  std::deque<std::pair<int64_t, key>> ages_;
  std::size_t bytes_ = 0;
  int64_t now_ms_ = 0;
};

} // namespace touchline::cluster
