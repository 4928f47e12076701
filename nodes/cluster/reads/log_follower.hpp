// Follows the partitions' logs: keeps a cursor in each, and detects gaps and resets.
// See docs/adr/0102-one-log-follower.md.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "messages/runtime/error.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/reads/log_cursor.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace touchline::cluster {

/// How often `poll` compares the cursors with the ends of the logs.
inline constexpr int64_t log_end_check_ms = 1'000;

/// How long `catch_up` waits for a committed entry that its leader cannot read yet.
inline constexpr int64_t log_stall_timeout_ms = 1'000;

/// The last entry that has been read, by partition.
using log_cursors = std::map<uint32_t, uint64_t>;

/// Usually `league_access::tail`.
using tail_function = std::function<tl::expected<TailBatch, refusal>(const TailQuery&)>;

/// The records that a follower wants. See `TailQuery` in cluster.proto.
struct log_filter {
  /// Empty for all kinds.
  std::vector<std::string> kinds = {};
  std::string pattern = {};
  bool open_only = false;
  /// Records in one batch; 0 for as many as possible.
  uint32_t limit = 0;
  /// Records beyond the limit are dropped, the oldest first, and do not wait for the next batch.
  bool drops_oldest = false;
  /// Digests will do instead of whole records.
  bool digests = false;
  /// Leaders may leave out the records that this does not select.
  std::optional<TailSelection> selection = {};
};

/// The result of one poll.
struct log_step {
  TailBatch batch;
  /// A log has been replaced, so records that were read earlier may no longer exist. The batch has
  /// no records, and all cursors have moved to the ends of the logs.
  bool is_reset = false;
  /// The next poll will probably find more at once.
  bool has_more = false;

  /// Entries before this batch were compacted before they were read. The store has their effects.
  bool has_gap() const { return batch.lost_entries() > 0; }
};

/// What `catch_up` calls. Only `on_record` is required.
struct log_listener {
  /// In the order of each partition's log.
  std::function<void(const TailRecord&)> on_record;
  /// Records were missed: see `log_step::has_gap`. Also called when a partition gets its first
  /// cursor later than the others, because it had no leader.
  std::function<void()> on_gap = {};
  /// See `log_step::is_reset`.
  std::function<void()> on_reset = {};
  /// Asked before each batch. If it returns true, `catch_up` fails with UNAVAILABLE.
  std::function<bool()> is_stopped = {};
};

/// How far `catch_up` got. Every partition is in one of the two sets.
struct log_progress {
  /// Everything that these partitions committed before the call has been delivered.
  std::set<uint32_t> caught_up;
  /// These have no leader, a stalled one, or a log that is shorter than the cursor.
  std::set<uint32_t> behind;
};

/// Has no thread or queue of its own, and is not thread safe. A partition without a cursor begins
/// at the end of its log.
class log_follower {
public:
  /// `time` must outlive it.
  log_follower(tail_function tail, const log_filter& filter, const log_cursors& from = {},
               const actors::clock& time = actors::system_clock());

  /// Reads one batch, and moves the cursors past it. A failure leaves them unchanged.
  tl::expected<log_step, refusal> poll();

  /// Reads up to the present ends of the logs, which takes one query if nothing is new. Does not
  /// wait for leaders. After a failure, the cursors are past the records that were delivered.
  tl::expected<log_progress, refusal> catch_up(const log_listener& listener);

  /// Moves to the ends of the logs. Fails, without moving, unless every partition has a leader.
  tl::expected<void, refusal> skip_to_ends();

  log_cursors cursors() const;

  /// Continues from other cursors, for example to read a batch again.
  void seek(const log_cursors& to);

private:
  tl::expected<TailBatch, refusal> find_ends();
  bool reset_if_shorter(const log_cursors& ends);
  tl::expected<log_step, refusal> read_batch();
  tl::expected<void, refusal> read_until(log_cursors targets, const log_listener& listener);

  tail_function tail_;
  TailQuery query_;
  std::map<uint32_t, log_cursor> cursors_;
  const actors::clock* time_;
  int64_t next_end_check_ms_;
};

} // namespace touchline::cluster
