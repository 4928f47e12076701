// Notices that a node may not be part of the cluster that its operator means: its peers belong to
// another cluster of the same name, or another process already runs under its id. Knows no actor.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace touchline::cluster {

/// How long a rejected connection counts. A peer that is still running tries again sooner.
inline constexpr int64_t rejection_counts_ms = 10'000;

/// The rejected connections of one node. Times are of a steady clock.
class split_watch {
public:
  /// A handshake showed that this node belongs to another cluster. At most `max_cluster_nodes` are
  /// remembered.
  void note_other_cluster(uint32_t node, int64_t now_ms);

  /// This node has connected, so it belongs to no other cluster any more.
  void note_connected(uint32_t node) { others_.erase(node); }

  /// A peer rejected this process because another one runs under its id.
  void note_duplicate(int64_t now_ms) { duplicate_ms_ = now_ms; }

  /// Forgets rejections older than `rejection_counts_ms`.
  void expire(int64_t now_ms);

  /// Which nodes belong to another cluster, and what to do; empty when none do.
  std::string trouble() const;

  /// Why the node must not be ready; empty when it may be. Of two clusters the one with more
  /// nodes keeps serving, so one stray node cannot stop a healthy cluster.
  std::string why_unready(size_t own_nodes) const;

private:
  std::map<uint32_t, int64_t> others_;
  std::optional<int64_t> duplicate_ms_;
};

} // namespace touchline::cluster
