// Removes overwritten data from the files of every node: logs, journals and free pages.
#pragma once

#include "nodes/access/league_access.hpp"

#include <functional>
#include <string>
#include <vector>

namespace touchline::nodes {

struct purge_report {
  /// The nodes that are down. Each purges its files before it serves again.
  std::vector<std::string> waiting_nodes;
};

/// Returns once no file of a running node holds anything that was overwritten before the call.
/// Safe to repeat. Ends early with UNAVAILABLE if `stop` says so.
tl::expected<purge_report, refusal> purge_nodes(league_access& access,
                                                const std::function<bool()>& stop);

} // namespace touchline::nodes
