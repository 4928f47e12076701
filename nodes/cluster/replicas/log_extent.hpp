// How long a replica keeps its log: the sizes of the entries in it, and which of them may go. Knows
// no actor, no disk and no clock.
#pragma once

#include "nodes/cluster/replicas/replica_options.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

namespace touchline::cluster {

/// The entries in the log of one replica.
class log_extent {
public:
  /// Of `options` those bounds that are about the length of the log.
  explicit log_extent(const replica_options& options) : options_{options} {}

  /// The log is another one: it begins at `first` and has entries of so many bytes.
  void reset(uint64_t first, const std::vector<uint32_t>& entry_bytes = {});

  /// The first entry, and the one after the last; the same when there is none.
  uint64_t first() const noexcept { return first_; }
  uint64_t end() const noexcept { return first_ + entry_bytes_.size(); }

  /// Of all entries, and of those from `index` on.
  size_t bytes() const noexcept { return bytes_; }
  size_t bytes_from(uint64_t index) const;

  /// There is a next entry.
  void append(uint64_t index, size_t bytes);

  /// The entries from `index` on are gone.
  void truncate(uint64_t index);

  /// The entries before `index` are gone.
  void cut(uint64_t index);

  /// The first entry to keep when the log is to be cut now. The content has everything up to
  /// `applied`; `wanted` are entries from which on others may still ask for the log. `offered` is
  /// the snapshot that a follower is copying or catching up from, or 0; within the limits for that
  /// case, nothing is cut. `at_once`: also when it is not too long. The entries up to `expiring`
  /// are about to leave the journal; 0 for none.
  std::optional<uint64_t> first_kept(uint64_t applied, const std::vector<uint64_t>& wanted,
                                     uint64_t offered, bool at_once, uint64_t expiring = 0) const;

  /// The entry after the last one that is old (see `replica_options::idle_log_ms`). Call it
  /// regularly, because an entry's age counts from the first call that sees it.
  uint64_t end_of_old_entries(int64_t now_ms);

  /// All entries count as new.
  void restart_ageing(int64_t now_ms);

  /// Like `first_kept`, for cutting the entries before `old_end` on a node with so many partitions.
  std::optional<uint64_t> first_recent(uint64_t applied, const std::vector<uint64_t>& wanted,
                                       uint64_t old_end, uint32_t partitions) const;

private:
  /// The first of the entries up to `applied` that fit into `max_bytes`.
  uint64_t first_of_trailing_bytes(uint64_t applied, size_t max_bytes) const;

  /// Where the log ended at a time.
  struct sample {
    uint64_t end = 0;
    int64_t time_ms = 0;
  };

  replica_options options_;
  uint64_t first_ = 1;
  std::deque<uint32_t> entry_bytes_;
  /// The sum of `entry_bytes_`.
  size_t bytes_ = 0;
  sample last_growth_;
  sample ageing_;
  uint64_t old_end_ = 0;
};

} // namespace touchline::cluster
