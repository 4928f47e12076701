// Bounds and intervals of a replica.
#pragma once

#include "nodes/consensus/types.hpp"

#include <cstddef>
#include <cstdint>

namespace touchline::cluster {

/// Bounds and intervals of a replica.
struct replica_options {
  /// Time-outs and bounds of consensus; the replica sets `id` and `seed`.
  consensus::core_options core;
  /// Of batches that wait to be proposed, per partition.
  size_t max_queued_batches = 65'536;
  size_t max_queued_bytes = size_t{64} << 20;
  /// Batches that share an entry of the log; one batch may exceed it.
  size_t max_entry_bytes = size_t{1} << 20;
  /// Entries that the leader proposes before the first of them is committed.
  size_t pipeline = 2;
  /// Bytes of entries that one node has not acknowledged, for all partitions together.
  size_t node_inflight_bytes = size_t{16} << 20;
  /// The log is cut when it has more entries, or bytes, than this ...
  uint64_t max_log_entries = 8'192;
  size_t max_log_bytes = size_t{32} << 20;
  /// ... down to so many entries, or more for members that are connected and behind, up to
  /// `max_kept_entries` and `max_kept_log_bytes`.
  uint64_t trailing_entries = 1'024;
  uint64_t max_kept_entries = 65'536;
  size_t max_kept_log_bytes = size_t{256} << 20;
  /// The same for a member that copies a snapshot, until it has caught up with the log.
  uint64_t max_offered_entries = 1'048'576;
  size_t max_offered_log_bytes = size_t{2} << 30;
  /// Entries that are about to leave the journal are cut early, except for so many bytes of the
  /// trailing ones.
  size_t trailing_bytes = size_t{1} << 20;
  /// Entries are old when the log has not grown for `idle_log_ms`, and otherwise after one to two
  /// times `log_age_ms`. Old entries are cut, except for the newest: a node keeps `old_log_bytes`
  /// of them for all partitions together, but at least `min_old_log_bytes` for each.
  int64_t idle_log_ms = 5'000;
  int64_t log_age_ms = 60'000;
  size_t old_log_bytes = size_t{1} << 20;
  size_t min_old_log_bytes = size_t{64} << 10;
  /// Bytes of one piece of content.
  size_t piece_bytes = size_t{1} << 20;
  /// Effects that wait for the writer; more stay in the log until they do.
  size_t max_applying_bytes = size_t{16} << 20;
  /// What is committed goes into the content when somebody waits for it, or after so long, or when
  /// so many bytes of the log wait. An entity's pages are then written once for many of its
  /// records. 0: at once.
  int64_t apply_delay_ms = 0;
  size_t apply_bytes = size_t{4} << 20;
  /// A burst begins with so many bytes of entries, and ends with a gap of so long between two.
  size_t burst_bytes = size_t{64} << 10;
  int64_t burst_gap_ms = 100;
  /// In a burst, entries wait up to about this long instead; 0 if bursts make no difference. That
  /// must not collect more entries than a new leader applies quickly, or more bytes in all
  /// partitions together than the journal holds.
  int64_t burst_delay_ms = 0;
  uint64_t burst_entries = 1'024;
  size_t node_apply_bytes = size_t{16} << 20;
  /// An operator's cut of the log waits so long, until readers of live events have the entries.
  int64_t shrink_wait_ms = 300;
  /// Patience with a piece of content, in milliseconds; until it is asked for again; and when the
  /// node that has it is not connected.
  int64_t fetch_timeout_ms = 60'000;
  int64_t ask_again_ms = 10'000;
  int64_t lost_source_ms = 5'000;
  /// How often members, leadership and the length of the log are looked after.
  int64_t upkeep_ms = 200;
  /// The same just after the members have changed.
  int64_t step_ms = 20;
  /// After a leader's death the voters stand for election one after another, so far apart.
  int64_t stagger_ms = 30;
  /// Between two attempts to write on a full disk.
  int64_t disk_retry_ms = 1'000;
  /// A leader whose disk has not taken a write for so long gives leadership up.
  int64_t stuck_write_ms = 2'000;
  /// A preferred leader that is there again takes over after so long.
  int64_t balance_ms = 2'000;
};

} // namespace touchline::cluster
