// Breaks single links of a simulated cluster for long periods, and checks that service returns
// while each fault lasts.
#pragma once

#include "nodes/simulation/simulated_cluster.hpp"
#include "nodes/simulation/workload.hpp"

#include <cstdint>

namespace touchline::simulated {

/// The time within which commands and messages between entities must flow again.
inline constexpr int64_t healing_us = 5 * second;

/// Starts the workload on a new cluster, and leaves every link repaired. Problems go to the
/// cluster. Returns the longest time that a command sent at the start of a fault has taken.
int64_t try_broken_links(simulated_cluster& cluster, workload& played);

} // namespace touchline::simulated
