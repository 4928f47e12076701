// The long-running reads that a partition has passed to the node's workers; see side_reads.hpp.
#pragma once

#include "actors/runtime/fairness/share_counts.hpp"
#include "actors/runtime/partitions/pending_outcome.hpp"

#include <unordered_map>

namespace touchline::actors {

/// Holds each read's outcome until its answer is ready, and limits the reads of each tenant.
class side_read_table {
public:
  /// `workers` is null if the node has none.
  side_read_table(side_reads* workers, const router& routes, runtime_metrics& metrics)
    : workers_{workers},
      routes_{routes},
      metrics_{metrics} {}

  /// `reply_to` receives one `side_answer`, even if the read is refused.
  void begin(pending_outcome&& entry, caf::actor reply_to);

  /// The read's outcome with its final answer; nothing if the read is unknown.
  std::optional<pending_outcome> finish(side_answer& result);

  /// Answers every waiting caller, because the partition has failed.
  void refuse_all(const refusal& why);

private:
  side_reads* workers_;
  const router& routes_;
  runtime_metrics& metrics_;
  std::unordered_map<uint64_t, pending_outcome> reads_;
  share_counts shares_;
  uint64_t last_read_ = 0;
};

} // namespace touchline::actors
