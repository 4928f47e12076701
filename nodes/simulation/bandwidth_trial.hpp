// A node returns over a slow link. Checks that it is sent little more than it lacks, and that the
// cluster serves commands while it catches up.
#pragma once

#include "nodes/simulation/simulated_cluster.hpp"
#include "nodes/simulation/workload.hpp"

#include <cstddef>
#include <cstdint>

namespace touchline::simulated {

/// A node is sent at most so many times the bytes that it lacks.
inline constexpr double max_catch_up_ratio = 1.5;

/// What happens in a trial.
struct bandwidth_plan {
  int64_t bits_per_second = 1'000'000;
  /// What the node misses, and the largest entry of that.
  size_t missed_bytes = 500'000;
  size_t max_entry_bytes = 50'000;
  /// Between the commands that are sent meanwhile.
  int64_t command_interval_us = 200 * millisecond;
  /// So many in a thousand messages are lost while it catches up.
  uint32_t loss_permille = 0;
  /// It crashes once more while it catches up.
  bool crashes_again = false;
};

/// What a trial has measured, from the node's return until it had caught up.
struct bandwidth_outcome {
  uint64_t sent_bytes = 0;
  uint64_t missing_bytes = 0;
  int64_t took_us = 0;
  int64_t slowest_command_us = 0;
};

/// A plan that takes a few seconds of virtual time.
bandwidth_plan drawn_bandwidth_plan(uint64_t seed);

/// The default settings of a cluster, except that its logs keep all entries.
cluster_options bandwidth_trial_options(uint64_t seed, uint32_t nodes);

/// Runs the trial on a new cluster with those options. Problems go to the cluster.
bandwidth_outcome try_slow_link(simulated_cluster& cluster, const workload& commands,
                                const bandwidth_plan& plan);

} // namespace touchline::simulated
