// Whether a node's disk is so slow that others should lead. Knows no actor and no clock.
#pragma once

#include <cstdint>
#include <deque>
#include <vector>

namespace touchline::storage {
struct writer_statistics;
} // namespace touchline::storage

namespace touchline::cluster {

/// A disk whose writes take less is never slow, in milliseconds.
inline constexpr uint32_t slow_write_ms = 250;

/// How much longer a write takes there than on the disks of others.
inline constexpr uint32_t slow_write_ratio = 4;

/// A slow write counts only after so long. By then the other nodes' gossip has said whether their
/// disks were slow at the same time.
inline constexpr int64_t slow_write_delay_ms = 1'500;

/// What the writes of a node take.
class disk_watch {
public:
  /// Called often, with what the node's writer has done.
  void look(int64_t now_ms, const storage::writer_statistics& x);

  /// For the other nodes: the longest that writes took recently, including one that is under way.
  /// It is never less than `slow_ms`, so the node with the fastest disk does not give way.
  uint32_t write_ms() const;

  /// Whether leadership should go to others, whose `write_ms` are given. It stays true for some
  /// seconds when the disk is fast again, so that leadership does not come and go.
  bool gives_way(int64_t now_ms, const std::vector<uint32_t>& others_ms);

  /// What `gives_way` compared with the others.
  uint32_t slow_ms() const { return slow_ms_; }

private:
  struct sample {
    int64_t time_ms = 0;
    uint32_t write_ms = 0;
  };

  int64_t measured_ms_ = 0;
  uint64_t calls_ = 0;
  uint64_t busy_us_ = 0;
  uint32_t mean_ms_ = 0;
  uint32_t slow_ms_ = 0;
  /// Of the last seconds, oldest first.
  std::deque<sample> samples_;
};

} // namespace touchline::cluster
