// Turns the nodes' load reports into the controller's recent samples. Knows no actor and no clock.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <set>
#include <vector>

namespace touchline::cluster {

/// The length of a sample.
inline constexpr int64_t load_sample_ms = 10'000;
/// The samples in a row that must all justify a move.
inline constexpr size_t load_sample_count = 3;
/// A partition that has moved stays for so long.
inline constexpr int64_t load_move_rest_ms = 600'000;

/// One partition in a sample.
struct partition_sample {
  /// Per second. See `PartitionLoad`.
  double load = 0;
  double records = 0;
  /// The node that reported last.
  uint32_t leader = 0;
  bool is_settled = true;
};

/// The cluster during `load_sample_ms`.
struct load_sample {
  std::vector<partition_sample> partitions;
  /// The nodes that have reported and could have taken more work throughout.
  std::set<uint32_t> fit;
  /// The nodes that should get no more replicas.
  std::set<uint32_t> lacking_space;
};

/// The samples since the map last changed, and the partitions that have moved recently.
class load_history {
public:
  /// Every node calls it with each new map, so that a new controller knows the recent moves.
  /// `time_ms` is the time since 1970. Returns the partitions whose moves are new to this node.
  std::vector<uint32_t> note_map(const ClusterMap& map, int64_t now_ms, int64_t time_ms);

  /// Forgets all samples, and starts the next one now.
  void restart(int64_t now_ms);

  void hear(uint32_t node, const LoadReport& report);

  /// Ends the current sample if it is due. True if there are then `load_sample_count` samples. A
  /// partition that nobody has reported would look idle, so the samples start again after that.
  bool advance(int64_t now_ms);

  /// Oldest first.
  const std::deque<load_sample>& samples() const { return samples_; }

  /// The partitions that must not move yet.
  std::set<uint32_t> resting(int64_t now_ms) const;

private:
  /// What is known about a partition across samples.
  struct tracked_partition {
    /// Its last report, and who sent it.
    uint32_t reporter = 0;
    uint64_t load = 0;
    uint64_t records = 0;
    /// `LoadMove.map_version` of its last move.
    uint64_t moved_in_version = 0;
    int64_t rests_until_ms = 0;
  };

  void begin_sample(int64_t now_ms);

  std::vector<tracked_partition> tracked_;
  /// Its partitions have totals instead of rates.
  load_sample current_;
  std::set<uint32_t> unfit_;
  int64_t began_ms_ = 0;
  std::deque<load_sample> samples_;
};

} // namespace touchline::cluster
