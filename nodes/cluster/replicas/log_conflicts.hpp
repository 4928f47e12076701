// Finds partitions whose replicas disagree about committed entries, and keeps them stopped until an
// operator has decided. See docs/adr/0053-conflicts-over-committed-entries.md.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/replicas/log_histories.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace touchline::cluster {

/// Conflicts that a node remembers. At the limit it forgets the oldest accepted one.
inline constexpr size_t remembered_conflicts = 1'024;

/// A node that is started with `--accept-loss` accepts the conflicts that it learns of for so long.
inline constexpr int64_t accepting_ms = 60'000;

/// How the logs of two replicas of a partition differ.
struct log_difference {
  /// The first entry that is not the same.
  uint64_t index = 0;
  /// See LogConflict.id.
  uint64_t id = 0;
  /// Whether each replica knows its entry at `index` to be committed.
  bool is_committed_here = false;
  bool is_committed_there = false;
  /// Two leaders had the same term. Raft takes their entries for equal, and cannot repair the logs.
  bool is_same_term = false;
  /// Which of those two logs gives way if neither is on a majority.
  bool loses_tie = false;
  /// A node has lost committed entries or a vote. Otherwise this may be the uncommitted end of a
  /// log.
  bool is_conflict = false;
};

/// Nothing if one log continues the other, as far as both histories reach.
std::optional<log_difference> compare_logs(const replica_history& here,
                                           const replica_history& there);

/// What the open conflicts in a data directory are and what to do; empty if it has none.
std::string describe_stored_conflicts(const storage::store& store);

/// What one node knows about conflicts. Uses no actor and no clock.
class log_conflicts {
public:
  /// Reads the stored conflicts. `accepts_loss`: the node was started with `--accept-loss`.
  log_conflicts(uint32_t self, const storage::store& store, bool accepts_loss, int64_t now_ms);

  /// Compares another node's histories with `own`, and takes over the conflicts that it knows.
  void hear(uint32_t node, const News& news, const replica_histories& own, int64_t now_ms);

  void put_into(News& news) const;

  /// Adds the conflicts to `batch` if they have changed since the last call.
  void store_changes(storage::write_batch& batch);

  bool has_open() const;

  /// Whether this node's replica must not take part: a conflict is open, or it is accepted and the
  /// other side has not given up yet.
  bool stops(uint32_t partition) const;

  /// A partition in which the loss was accepted and a majority of `replicas` has other entries than
  /// this node, or it loses a tie. This node then has to give up its data.
  std::optional<uint32_t> outvoted_in(size_t replicas) const;

  /// Whether `node` has committed less than this node, or nothing in its newest term. Even if it
  /// leads the partition, this node's data may still be needed.
  bool is_behind(uint32_t node, uint32_t partition) const;

  /// What the open conflicts are and what to do, without a final full stop; empty without any.
  std::string describe() const;

private:
  /// The result of the last comparison with another node.
  struct compared_node {
    int64_t heard_ms = 0;
    bool is_quarantined = false;
    /// By partition.
    std::map<uint32_t, log_difference> differences;
    std::map<uint32_t, uint64_t> last_entries;
    std::vector<uint32_t> behind_in;
    /// When this node first found that it loses a tie against that one.
    std::optional<int64_t> tie_since_ms;
  };

  void record(uint32_t node, const replica_histories& own, const replica_histories& theirs,
              bool accepts);
  /// The stored conflict; null if there is no room for it.
  LogConflict* learn(const LogConflict& conflict, bool accepts);
  /// Whether this node's entry at `index` is known not to be on a majority, by gossip that was
  /// heard at `since_ms` or later.
  bool lacks_majority(uint32_t partition, uint64_t index, size_t replicas, int64_t since_ms) const;
  std::vector<uint32_t> nodes_with(uint32_t partition, uint64_t id) const;

  uint32_t self_;
  std::optional<int64_t> accepts_until_ms_;
  std::vector<LogConflict> conflicts_;
  std::map<uint32_t, compared_node> compared_;
  bool is_changed_ = false;
};

} // namespace touchline::cluster
