// Decides which leaders and replicas move away from busy nodes (ADR 151). Pure.
#pragma once

#include "nodes/cluster/balance/load_history.hpp"
#include "nodes/cluster/cluster.pb.h"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <set>

namespace touchline::cluster {

/// In one change of the map. At most one of them copies a replica.
inline constexpr size_t max_load_moves = 8;
/// A replica is copied only for so many times the threshold.
inline constexpr uint32_t copy_threshold_factor = 5;

/// What the planner knows beside the map.
struct load_situation {
  /// Not empty.
  const std::deque<load_sample>& samples;
  /// See `load_history::resting`.
  std::set<uint32_t> resting;
  /// A node with less load than this keeps what it has. Not 0.
  uint32_t threshold = 0;
  /// For `LoadMove.time_ms`.
  int64_t time_ms = 0;
};

/// The next version of the map, if moves would leave a node, and those that take its work, with at
/// most 80 % of its load in every sample. Leaders are balanced by their load, and then followers'
/// replicas by their records. Pinned partitions stay, and zones are kept. Nothing moves before an
/// upgrade from 0.4.0 is finished.
std::optional<ClusterMap> with_load_moves(const ClusterMap& map, const load_situation& situation);

} // namespace touchline::cluster
