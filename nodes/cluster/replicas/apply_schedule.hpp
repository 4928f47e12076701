// Decides when a replica writes the effects of its committed entries, if nobody waits for them.
// See docs/adr/0125-fewer-pages-written.md.
#pragma once

#include "nodes/cluster/replicas/replica_options.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>

namespace touchline::cluster {

/// Partitions and nodes take turns, because they share disks. A transaction rewrites the last pages
/// of every entity that it touches, so a busy replica skips turns to collect more entries for each.
class apply_schedule {
public:
  /// `options` must outlive it.
  apply_schedule(const replica_options& options, uint32_t partition, uint32_t partitions,
                 uint32_t node);

  /// An entry was added to the log.
  void note_entry(size_t bytes, int64_t now_ms);

  /// Call it while committed entries wait.
  bool is_due(int64_t now_ms);

  /// No committed entry waits any more.
  void note_applied();

  /// Whether this replica would stand for election first. It then skips no turn, because a new
  /// leader cannot answer before it has applied every entry.
  void set_successor(bool is_successor) { is_successor_ = is_successor; }

  /// A node was lost. Turns wait for a moment, because a transaction would hold up the elections
  /// of all partitions on this node.
  void pause_for_elections(int64_t now_ms);

  /// Whether entries keep arriving; see `replica_options::burst_bytes`.
  bool is_in_burst(int64_t now_ms) const;

private:
  int64_t turn_at(int64_t time_ms) const;
  bool can_skip_turn(int64_t waited_ms) const;

  const replica_options& options_;
  const int64_t turn_offset_ms_;
  const size_t max_bytes_;
  std::optional<int64_t> waiting_since_ms_;
  /// The turn in which the wait began, or the last one that was skipped.
  int64_t turn_ = 0;
  /// Added since entries were last applied.
  uint64_t entries_ = 0;
  size_t bytes_ = 0;
  int64_t last_entry_ms_ = 0;
  size_t burst_bytes_ = 0;
  bool is_successor_ = false;
  int64_t paused_until_ms_ = 0;
};

} // namespace touchline::cluster
