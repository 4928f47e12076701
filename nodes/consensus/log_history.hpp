// Which leaders wrote a log. Raft assumes that a member keeps what it has acknowledged. When one
// comes back from a disk image, a majority can commit other entries at the same indexes, even in
// the same term. Histories show that, also after the entries have been compacted.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace touchline::consensus {

/// Committed leaderships that a history keeps. Older entries cannot be compared.
inline constexpr size_t remembered_leaderships = 128;

/// The entries that one leader appended, from `first` up to the next leadership.
struct leadership {
  uint64_t first = 0;
  uint64_t term = 0;
  /// From the leader's barrier entries; tells two leaders of one term apart. 0 for unknown.
  uint64_t mark = 0;

  friend bool operator==(const leadership&, const leadership&) = default;
};

/// The leaderships of one log. The committed part only grows.
struct log_history {
  /// Oldest first.
  std::vector<leadership> leaderships;
  /// The last entry that is known to be committed, and the last entry of all.
  uint64_t committed = 0;
  uint64_t last = 0;

  /// The leadership that wrote the entry at `index`; null if that is not known.
  const leadership* at(uint64_t index) const;

  /// Notes an entry behind `last`; earlier ones are ignored. After a gap that may hide a change of
  /// leader, the history starts again.
  void append(uint64_t index, uint64_t term, uint64_t mark);

  /// Forgets the uncommitted entries from `index` on.
  void truncate(uint64_t index);

  /// The entries up to `index` are committed.
  void commit(uint64_t index);

  /// A snapshot that ends with this entry replaces the log.
  void skip_to(uint64_t index, uint64_t term);

  log_history committed_part() const;

  /// Whether a log with this entry cannot contain all entries that are committed here.
  bool is_contradicted_by(uint64_t index, uint64_t term, uint64_t mark = 0) const;

  /// False for values that these functions cannot produce.
  bool is_valid() const;

  friend bool operator==(const log_history&, const log_history&) = default;
};

/// The first index at which both histories know an entry and the entries are not the same.
std::optional<uint64_t> first_difference(const log_history& x, const log_history& y);

} // namespace touchline::consensus
