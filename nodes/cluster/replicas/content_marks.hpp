// Do the replicas of a partition hold the same? Each node notes the sum over its content at
// positions of the log that are the same for all, tells the others, and compares.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

namespace touchline::cluster {

/// Everything up to entry `index` is in the content, and nothing else.
struct content_mark {
  uint64_t index = 0;
  uint64_t sum = 0;

  friend bool operator==(const content_mark&, const content_mark&) = default;
};

/// The marks of this node's replicas. Thread safe: replicas note them, the node reads them.
class content_marks {
public:
  /// Entries between two positions at which every replica stops for a mark, however busy it is.
  static constexpr uint64_t distance = 1'024;

  void note(uint32_t partition, content_mark mark);

  /// The content is replaced, or goes.
  void forget(uint32_t partition);

  std::map<uint32_t, std::deque<content_mark>> all() const;

private:
  mutable std::mutex mutex_;
  std::map<uint32_t, std::deque<content_mark>> marks_;
};

/// Whether content that was copied while entries were applied, the last piece at `copied_at`, is
/// that of entry `applied` and may be marked. A source is ahead of what it has applied by no more
/// than the way to the next position at which everybody stops.
constexpr bool is_comparable(uint64_t applied, uint64_t copied_at) noexcept {
  return applied > copied_at || (applied == copied_at && applied % content_marks::distance != 0);
}

/// A partition of which this node holds something else than others.
struct content_difference {
  uint32_t partition = 0;
  uint64_t index = 0;
  /// Who holds something else, by node.
  std::vector<uint32_t> others;
  /// They hold the same among themselves, and are a majority.
  bool is_outvoted = false;
};

/// Compares what nodes tell of their content. Knows no actor and no clock.
class content_comparison {
public:
  /// Content that is being put in place may differ for a moment: a difference counts after so long.
  static constexpr int64_t patience_ms = 15'000;

  void hear(uint32_t node, const News& news);
  void forget(uint32_t node) { heard_.erase(node); }

  /// What differs from the marks of this node; `replicas` is how many there should be.
  std::vector<content_difference> look(const std::map<uint32_t, std::deque<content_mark>>& own,
                                       size_t replicas, int64_t now_ms);

private:
  /// By node, then by partition.
  std::map<uint32_t, std::map<uint32_t, std::vector<content_mark>>> heard_;
  /// Since when a node differs in a partition.
  std::map<std::pair<uint32_t, uint32_t>, int64_t> since_ms_;
};

void put_into(News& news, const std::map<uint32_t, std::deque<content_mark>>& marks);

} // namespace touchline::cluster
