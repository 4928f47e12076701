// The supervision tree and its restarts as text.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "text/text_table.hpp"

#include <string>

namespace touchline::shell {

/// The latest restarts with their causes, and a line for each node.
std::string supervision_summary_text(const cluster::SupervisorTree& tree,
                                     const reports::text_style& style);

/// Every restart that the nodes remember, and every partition with the kinds of its actors.
std::string supervision_tree_text(const cluster::SupervisorTree& tree);

} // namespace touchline::shell
