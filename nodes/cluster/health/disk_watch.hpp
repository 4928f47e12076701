// Whether a node's disk is so slow that others should lead. Knows no actor and no clock.
#pragma once

#include <cstdint>
#include <vector>

namespace touchline::storage {
struct writer_statistics;
} // namespace touchline::storage

namespace touchline::cluster {

/// A disk whose writes take less is never slow, in milliseconds; one that hangs is noticed after so
/// long.
inline constexpr uint32_t slow_write_ms = 250;

/// How much longer a write takes there than on the disks of others.
inline constexpr uint32_t slow_write_ratio = 4;

/// What the writes of a node take.
class disk_watch {
public:
  /// Called often, with what the node's writer has done.
  void look(int64_t now_ms, const storage::writer_statistics& x);

  /// Milliseconds that a write took in the last seconds, or those that the one under way has taken.
  uint32_t write_ms() const { return write_ms_; }

  /// Whether leadership should go to others, whose writes take so long; for some seconds more when
  /// the disk is quick again, so that leadership does not come and go.
  bool gives_way(int64_t now_ms, const std::vector<uint32_t>& others_ms);

  /// What a write took when it was last found slow.
  uint32_t slow_ms() const { return slow_ms_; }

private:
  int64_t measured_ms_ = 0;
  uint64_t calls_ = 0;
  uint64_t busy_us_ = 0;
  uint32_t mean_ms_ = 0;
  uint32_t write_ms_ = 0;
  uint32_t slow_ms_ = 0;
  int64_t gives_way_until_ms_ = 0;
};

} // namespace touchline::cluster
