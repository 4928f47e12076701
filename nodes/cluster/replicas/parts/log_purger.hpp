// Takes one replica through a purge: the leader commits a marker, and every replica then removes
// the log entries before it and any leftover pieces of snapshots. See docs/adr/0073-purging.md.
#pragma once

#include "nodes/cluster/replicas/parts/follower_watch.hpp"
#include "nodes/cluster/replicas/purge_marker.hpp"

#include <cstdint>
#include <string>

namespace touchline::cluster {

enum class purge_action : uint8_t {
  wait,
  /// Deleted entities still have records. The partition removes them, so it has to run even on a
  /// node that is held back.
  run_entities,
  /// Propose `log_purger::marker_batch`.
  propose_marker,
  /// Cut the log after the marker's index. If that succeeds, go on as for `finish`.
  cut_log,
  /// Write `log_purger::last_write`.
  finish,
};

struct purge_step {
  purge_action action = purge_action::wait;
  purge_marker marker = {};
};

/// The progress of one replica with the purges that its node has ordered.
class log_purger {
public:
  /// A leader keeps the entries this long for readers of live events, and at most this long for
  /// connected followers, which would otherwise need a snapshot.
  static constexpr int64_t min_wait_ms = 300;
  static constexpr int64_t max_wait_ms = 3'000;

  log_purger(const purge_state& node, const storage::store& store, uint32_t partition,
             uint32_t partitions)
    : node_{node},
      store_{store},
      partition_{partition},
      partitions_{partitions} {}

  /// The number of the newest purge that is complete here.
  uint64_t purged() const { return purged_; }
  bool is_purged() const { return purged_ >= node_.ordered; }

  /// Whether a purge is open, and its last write is not yet under way.
  bool has_work() const { return !is_purged() && purging_ == 0; }

  /// Call it regularly while `has_work`. `first_entry` is the first one in the stored log.
  purge_step next_step(const consensus::core& core, bool leads, uint64_t applied,
                       uint64_t first_entry, const follower_needs& needs, int64_t now_ms);

  /// The encoded batch that stores a marker.
  std::string marker_batch(const purge_marker& marker) const;

  /// Removes the pieces of abandoned snapshots. It also follows the write of the cut, so the purge
  /// is complete when it is durable.
  storage::result<storage::write_batch> last_write(uint64_t number);
  void note_last_write_durable();

  /// The replica stops, so the last write has to be repeated.
  void abandon() { purging_ = 0; }

private:
  /// How far a leader has come with the marker.
  struct marker_proposal {
    uint64_t number = 0;
    uint64_t term = 0;
    /// The commit index when it began.
    uint64_t index = 0;
    bool is_proposed = false;
  };

  purge_step step_towards_marker(uint64_t number, const consensus::core& core, uint64_t applied);
  bool has_deleted_records() const;
  bool is_cut_due(const purge_marker& marker, bool leads, const follower_needs& needs,
                  int64_t now_ms);

  const purge_state& node_;
  const storage::store& store_;
  const uint32_t partition_;
  const uint32_t partitions_;
  uint64_t purged_ = 0;
  /// The purge whose last write is under way, or 0.
  uint64_t purging_ = 0;
  marker_proposal proposal_;
  /// Since when the marker has been applied and the log not cut; 0 otherwise.
  int64_t marker_applied_ms_ = 0;
};

} // namespace touchline::cluster
