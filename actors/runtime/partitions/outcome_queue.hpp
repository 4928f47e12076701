// Decides which commit each outcome has to wait for, and holds it until then. This is why a
// partition never answers or acknowledges something that a crash or a failover could undo.
#pragma once

#include "actors/runtime/partitions/commit_queue.hpp"
#include "actors/runtime/partitions/pending_outcome.hpp"

#include <deque>

namespace touchline::actors {

/// The outcomes that a partition has not released, in the order in which they were added.
class outcome_queue {
public:
  outcome_queue(commit_queue& commits, runtime_metrics& metrics)
    : commits_{commits},
      metrics_{metrics} {}

  /// Submits the batch, and holds the outcome until the batch is committed.
  void add(pending_outcome&& entry, storage::write_batch&& batch);

  /// For an outcome without a record. Moves it into the queue and returns true if it has to wait.
  /// `is_state_durable` says that all the records on which it is based are committed.
  bool hold_if_needed(pending_outcome& entry, bool is_linearizable, bool is_state_durable);

  /// Whether the oldest outcome may be released.
  bool has_ready() const;

  /// Removes the oldest outcome.
  pending_outcome take();

  /// Submits an empty batch if linearizable reads wait for a batch that no command has supplied.
  void confirm_waiting_reads();

  bool empty() const noexcept { return queue_.empty(); }

  /// Whether the oldest outcome waits for this ticket or a lower one.
  bool has_outcome_until(uint64_t ticket) const noexcept {
    return !queue_.empty() && queue_.front().ticket <= ticket;
  }

  /// Answers every waiting caller, because the partition has failed.
  void refuse_all(const refusal& why);

private:
  void request_confirmation();

  commit_queue& commits_;
  runtime_metrics& metrics_;
  std::deque<pending_outcome> queue_;
};

} // namespace touchline::actors
