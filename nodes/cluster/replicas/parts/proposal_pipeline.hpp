// Turns the batches of a leading partition into log entries, in the rounds that the leaders on a
// node share, and remembers which batches each entry holds until it is committed and applied.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "nodes/cluster/replicas/proposal_rounds.hpp"
#include "nodes/cluster/replicas/replicated_log.hpp"
#include "nodes/consensus/core.hpp"

#include <cstdint>
#include <deque>
#include <optional>
#include <string>

namespace touchline::cluster {

/// The outcome of asking for a round.
struct round_request {
  /// The partitions that may propose now.
  proposal_rounds::partitions called;
  /// If set, call `note_round_overdue` after this time.
  std::optional<int64_t> wait_ms;
};

/// An entry that consensus has accepted.
struct proposed_entry {
  consensus::effects effects;
  uint64_t index = 0;
  /// Somebody waits until this entry is applied.
  bool has_barrier = false;
};

/// The batches of one partition, from their arrival until they are applied.
class proposal_pipeline {
public:
  /// `load` counts the batches that wait, so that their senders can be refused.
  proposal_pipeline(const replica_options& options, uint32_t partition,
                    proposal_queues::queue& load, proposal_rounds& rounds,
                    const actors::clock& time)
    : options_{options},
      partition_{partition},
      load_{load},
      rounds_{rounds},
      time_{time} {}

  /// Queues a batch that its sender has counted in `load`.
  void add(proposal&& x) { queue_.push_back(std::move(x)); }

  /// Removes a batch from `load`, which makes room for others.
  void release(const proposal& x);

  /// Queues a batch for which no partition waits, followed by a barrier.
  void add_with_barrier(uint64_t term, std::string batch);

  /// Forgets all batches and entries, because the leadership has ended.
  void clear();

  /// Does nothing unless batches wait and no round has been asked for.
  round_request ask_for_round();
  void note_round_granted();
  void note_round_overdue();

  /// Leaves the round if all entries are committed. Returns the partitions that may propose now.
  proposal_rounds::partitions leave_round_if_done();

  /// Proposes as many batches as fit into one entry. Returns nothing if it has no round, if the
  /// pipeline is full, or if consensus refuses, as it does while leadership is being transferred.
  std::optional<proposed_entry> propose_next(consensus::core& core);

  /// The token of the newest batch that has been committed since the last call, or 0.
  uint64_t take_committed(uint64_t commit_index);

  /// The token of the newest committed batch that has been applied since the last call, or 0.
  uint64_t take_applied(uint64_t applied_index);

private:
  /// An entry that this leader proposed, with the token of its newest batch.
  struct own_entry {
    uint64_t index = 0;
    uint64_t token = 0;
  };

  enum class round_state : uint8_t { none, awaited, granted };

  const replica_options& options_;
  const uint32_t partition_;
  proposal_queues::queue& load_;
  proposal_rounds& rounds_;
  const actors::clock& time_;
  std::deque<proposal> queue_;
  std::deque<own_entry> uncommitted_;
  std::deque<own_entry> unapplied_;
  /// The round of the batches in the queue.
  round_state round_ = round_state::none;
  /// True until the entries of the last round are committed.
  bool is_in_round_ = false;
  bool has_round_timer_ = false;
};

} // namespace touchline::cluster
