// Submits a partition's batches to its log in order, and tracks their progress. Each batch gets the
// next ticket. A ticket is *durable* once its batch will survive a crash or a failover, and
// *applied* once the batch can be read from the store.
#pragma once

#include "actors/runtime/partitions/commit_log.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <optional>
#include <string>
#include <utility>

namespace touchline::actors {

/// The tickets of one incarnation of a partition.
class commit_queue {
public:
  /// Called at once, with the reason, when a batch is submitted to a log that has stopped.
  using stop_handler = std::function<void(const std::string&)>;

  /// `epoch` is the leadership in which this incarnation began.
  commit_queue(commit_log& log, uint32_t partition, uint64_t incarnation, uint64_t epoch,
               stop_handler on_stopped);

  /// Returns the batch's ticket. The batch waits in a backlog if the log has no room.
  uint64_t submit(storage::write_batch&& batch);

  /// Submits an empty batch, which makes the replica apply earlier batches without its usual delay.
  uint64_t submit_barrier() { return submit({}); }

  /// Offers the backlog to the log again.
  void flush_backlog();
  bool has_backlog() const noexcept { return !backlog_.empty(); }

  /// False for a notice that was meant for an earlier incarnation.
  bool is_own(const commit_notice& notice) const noexcept;

  /// Takes the tickets of a notice that has no error.
  void advance(const commit_notice& notice) noexcept;

  uint64_t last() const noexcept { return last_; }
  uint64_t next() const noexcept { return last_ + 1; }
  uint64_t durable() const noexcept { return durable_; }
  uint64_t applied() const noexcept { return applied_; }

  /// Whether the partition has other replicas, one of which may lead by now.
  bool is_shared() const { return log_.is_shared(partition_); }

  /// The entity in `slot` must not be loaded from the store until `ticket` is applied.
  void watch_record(uint64_t ticket, uint64_t slot) { unapplied_.push_back({ticket, slot}); }

  /// Removes the oldest watched record if it is applied, and returns its slot.
  std::optional<uint64_t> take_applied_record();

  /// Whether a watched record has this ticket or a lower one.
  bool has_record_until(uint64_t ticket) const noexcept;

  /// Submits a barrier for the watched records, unless such a barrier is still on its way.
  void hurry_records();

  /// Submits a barrier for the watched records up to `ticket`, unless one already follows them.
  void hurry_records_until(uint64_t ticket);

private:
  struct watched_record {
    uint64_t ticket = 0;
    uint64_t slot = 0;
  };

  /// Leaves the batch as it is unless the log has queued it.
  storage::submitted offer(uint64_t ticket, storage::write_batch& batch);

  commit_log& log_;
  uint32_t partition_;
  uint64_t incarnation_;
  uint64_t epoch_;
  stop_handler on_stopped_;
  uint64_t last_ = 0;
  uint64_t durable_ = 0;
  uint64_t applied_ = 0;
  /// The last barrier that was submitted for watched records.
  uint64_t barrier_ = 0;
  std::deque<std::pair<uint64_t, storage::write_batch>> backlog_;
  std::deque<watched_record> unapplied_;
};

} // namespace touchline::actors
