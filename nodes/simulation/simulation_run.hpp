// One seed: the application's workload runs on a cluster with injected faults. Then the faults end
// and the result is checked.
#pragma once

#include "nodes/simulation/simulated_cluster.hpp"
#include "nodes/simulation/workload.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::simulated {

/// What a run found.
struct run_outcome {
  /// What does not hold, one sentence each; empty when all is right.
  std::vector<std::string> problems;
  /// The same for two runs of the same seed.
  uint64_t trace = 0;
  /// How long it took in virtual time, and how much happened.
  int64_t simulated_ms = 0;
  uint64_t messages = 0;
  uint64_t crashes = 0;
  /// Nodes that came back with an old or an empty disk, or had a twin.
  uint64_t losses = 0;
  /// The image of a running node made the cluster stop for its operator.
  bool had_conflict = false;
};

/// How a cluster with this seed is set up: its bounds are drawn, small ones more often, so that
/// rare paths are taken.
cluster_options drawn_options(uint64_t seed, uint32_t nodes);

/// Plays the seed on 3 or 5 nodes, and then brings a node back from an image (image_rollback.hpp).
/// `compares_histories`: see cluster_options.
run_outcome run_seed(const scenario& tested, uint64_t seed, uint32_t nodes,
                     bool compares_histories = true);

/// Mends everything, waits until the workload is done and nothing is under way, and checks
/// all that must hold. Problems go to the cluster.
void mend_and_check(simulated_cluster& cluster, workload& played);

} // namespace touchline::simulated
