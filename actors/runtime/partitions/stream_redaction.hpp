// Removes people from the stored records of one entity at a time; see docs/adr/0072-erasure.md.
// The entity first leaves memory and has its messages acknowledged. Its records are then rewritten
// in steps, which take the place of archiving steps. Messages to the entity are held meanwhile.
#pragma once

#include "actors/runtime/partitions/archiver.hpp"
#include "actors/runtime/partitions/tenant_loads.hpp"

#include <deque>

namespace touchline::actors {

/// An entity whose stored records are being rewritten.
struct pending_redaction {
  std::string id;
  outside_caller from;
  storage::stream_rewrite rewrite;
  int64_t drain_until_ms = 0;
  /// Nothing more is done until this is in the store.
  uint64_t ticket = 0;
  /// The entity is out of memory, and its messages are acknowledged.
  bool is_drained = false;
  bool is_planning = false;
  bool is_finished = false;
  std::deque<waiting_message> held = {};
};

/// What a redaction means for one message.
struct redaction_verdict {
  /// The message must not reach its entity now: it is refused, is held, or has begun a redaction.
  bool is_taken = false;
  bool has_begun = false;
  std::optional<refusal> refused = {};
};

/// What the partition has to do next. At most one member is set.
struct redaction_step {
  /// End the redaction with this outcome, which may be OK.
  std::optional<refusal> outcome = {};
  /// Have the store plan this step, and pass the result to `note_planned`.
  std::optional<storage::archive_request> plan = {};
  /// Ask the entity to leave memory.
  bool must_unload = false;
};

class stream_redaction {
public:
  /// `node` is the name that the closing record carries.
  stream_redaction(const partition_scope& scope, std::string node, commit_queue& commits,
                   archiver& passes, const tenant_loads& loads)
    : scope_{scope},
      node_{std::move(node)},
      commits_{commits},
      archiver_{passes},
      loads_{loads} {}

  /// Checks a message on its way to an entity, and moves from it if it is held or accepted.
  redaction_verdict screen(const header& head, waiting_message& message);

  bool is_running() const noexcept { return job_.has_value(); }
  bool is_planning() const noexcept { return job_ && job_->is_planning; }

  // The remaining functions require a running redaction.

  /// The entity that is being rewritten.
  const std::string& address() const { return job_->rewrite.address; }

  /// `is_sending` says that the entity has messages that may not have been acknowledged.
  redaction_step next_step(bool is_in_memory, bool is_sending);

  /// Pauses until everything submitted so far is in the store.
  void await_store() { job_->ticket = commits_.submit_barrier(); }

  /// The planned step was submitted under `ticket`, which is 0 if it wrote nothing. Returns the
  /// outcome if the redaction has failed.
  std::optional<refusal> note_planned(const storage::result<storage::archive_step>& step,
                                      uint64_t ticket);

  /// Ends the redaction, and returns its caller and the messages that were held.
  pending_redaction end() { return *std::exchange(job_, std::nullopt); }

private:
  std::optional<refusal> begin(const header& head, waiting_message& request);
  redaction_step drain(bool is_in_memory, bool is_sending);

  partition_scope scope_;
  std::string node_;
  commit_queue& commits_;
  archiver& archiver_;
  const tenant_loads& loads_;
  std::optional<pending_redaction> job_;
};

} // namespace touchline::actors
