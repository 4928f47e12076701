// A fault that Raft does not survive: a running node's disk is copied, a bare majority goes on, all
// nodes lose power, and that node comes back from the copy before those that have everything.
#pragma once

#include "nodes/simulation/simulated_cluster.hpp"
#include "nodes/simulation/workload.hpp"

namespace touchline::simulated {

/// Does that to a cluster at rest, with drawn nodes, timings and elections. Every acknowledged
/// command must survive, or else the cluster must stop with the command still on a disk; then an
/// operator accepts the loss and the cluster must recover. Problems go to the cluster. Returns
/// whether it stopped.
bool roll_back_to_image(simulated_cluster& cluster, const workload& clients);

} // namespace touchline::simulated
