// An operator's request to a node, wherever that runs.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/cluster/cluster.pb.h"

namespace touchline::nodes {

/// Asks the node in this process, which trusts the caller, or one that `access` is connected to,
/// which checks the caller's rights and records actions in the audit log.
tl::expected<cluster::Reply, refusal> ask_node(league_access& access,
                                               const cluster::Request& request);

} // namespace touchline::nodes
