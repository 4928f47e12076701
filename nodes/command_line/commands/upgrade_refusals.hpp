// The part of `upgrade check` that says what this program would refuse until the upgrade is
// finished.
#pragma once

#include "nodes/cluster/cluster.pb.h"

#include <cstdint>
#include <string>
#include <vector>

namespace touchline::nodes {

struct upgrade_refusals {
  /// What works now and would stop working, as sentences with their remedies.
  std::vector<std::string> faults;
  /// This program's new messages, fields and enum values, which wait for `upgrade finish`.
  std::vector<std::string> additions;
};

/// Compares this program with the revisions and the schema of a cluster's map.
upgrade_refusals find_upgrade_refusals(const cluster::ClusterMap& map, uint64_t open_workflows);

} // namespace touchline::nodes
