// Carries out a partition's archiving. The `archiver` decides when a step is due, and the store
// plans it on another thread. This class commits the planned steps, and answers the operators who
// have asked to archive everything.
#pragma once

#include "actors/runtime/partitions/archiver.hpp"
#include "actors/runtime/partitions/commit_queue.hpp"
#include "actors/runtime/partitions/partition_scope.hpp"
#include "actors/runtime/partitions/waiting_message.hpp"
#include "actors/runtime/runtime_metrics.hpp"

#include <unordered_set>
#include <vector>

namespace touchline::actors {

class archive_runner {
public:
  archive_runner(const partition_scope& scope, commit_queue& commits, runtime_metrics& metrics);

  /// The schedule of passes, which an erasure can interrupt.
  archiver& passes() noexcept { return archiver_; }

  /// Answers the operators whose pass is complete, and returns the step to plan now, if any.
  std::optional<storage::archive_request> next_request();

  /// Reports and commits a planned step. Returns the ticket to wait for, or 0 if it writes nothing.
  uint64_t commit(storage::archive_step& step);

  /// A step could not be planned, which ends the pass.
  void note_failure(const storage::storage_error& error);

  /// Starts the next pass as soon as everything submitted so far is in the store.
  void hurry();

  /// Answers `promise` when all records have been archived, whatever their age.
  void archive_everything(caf::response_promise promise);

  /// A deleted entity cannot be erased until its messages are acknowledged.
  void keep_deleted_sender(const std::string& address) { deleted_senders_.insert(address); }

  /// The entity has no unacknowledged messages left. True if it was kept, and can now be erased.
  bool release_sender(const std::string& address) { return deleted_senders_.erase(address) > 0; }

  /// Answers every waiting operator.
  void answer_all(const refusal& outcome);

private:
  partition_scope scope_;
  commit_queue& commits_;
  runtime_metrics& metrics_;
  archiver archiver_;
  std::unordered_set<std::string> deleted_senders_;
  std::vector<caf::response_promise> waiters_;
};

} // namespace touchline::actors
