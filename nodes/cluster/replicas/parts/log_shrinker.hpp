// Decides when a replica removes old entries from its log, because of their age or at an operator's
// request, so that the store can free their space.
#pragma once

#include "nodes/cluster/replicas/parts/stored_log.hpp"

#include <cstdint>
#include <optional>

namespace touchline::cluster {

struct shrink_step {
  std::optional<log_cut> cut;
  /// An operator's request is due, so the store must free space even if nothing is cut.
  bool is_requested = false;
};

/// Shrinking takes two writes: the cut, and a later one in which the store frees the space.
class log_shrinker {
public:
  /// A request waits at most this long for its entries to be applied.
  static constexpr int64_t max_request_wait_ms = 5'000;

  log_shrinker(const replica_options& options, uint32_t partitions)
    : options_{options},
      partitions_{partitions} {}

  /// Asks for the removal of the entries before `end`. False if another request is open.
  bool request(uint64_t end, int64_t now_ms);

  /// Call it regularly, except while `is_cleaning`. Entries age in `log` only while they could be
  /// cut, which they cannot while a snapshot is being installed.
  shrink_step next_step(log_extent& log, uint64_t applied, const follower_needs& needs,
                        bool is_installing, int64_t now_ms);

  /// True from a cut until the store has freed the space.
  bool is_cleaning() const { return is_cleaning_; }
  void note_cleaning() { is_cleaning_ = true; }

  /// The store has freed the space. Returns true if that completes the operator's request.
  bool note_cleaned();

  /// The replica stops. Returns true if that ends an operator's request.
  bool abandon();

private:
  struct open_request {
    uint64_t end = 0;
    int64_t since_ms = 0;
    bool is_under_way = false;
  };

  const replica_options& options_;
  const uint32_t partitions_;
  std::optional<open_request> request_;
  bool is_cleaning_ = false;
};

} // namespace touchline::cluster
