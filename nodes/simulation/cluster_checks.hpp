// What must hold when a simulated cluster has come to rest, whatever happened before.
#pragma once

#include "nodes/simulation/simulated_cluster.hpp"

#include <string>
#include <vector>

namespace touchline::simulated {

/// A command whose sender was told that it is recorded.
struct acknowledged_command {
  std::string id;
  std::string address;
  uint64_t position = 0;
};

/// Reports to the cluster, a sentence each, what does not hold: logs agree where committed, content
/// is the same on every node, each acknowledged command has exactly one record and no other has
/// more, each message between entities was handled once, nothing is set aside or on its way.
void check_cluster(simulated_cluster& cluster,
                   const std::vector<acknowledged_command>& acknowledged);

/// Whether an outbox is still marked as not empty. Leaders clear the marks at their next upkeep.
bool has_outbox_marks(simulated_cluster& cluster);

/// Only that all nodes have the same state.
void check_content(simulated_cluster& cluster);

} // namespace touchline::simulated
