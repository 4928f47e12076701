// Removes overwritten data from the files of every node: logs, journals and free pages.
#pragma once

#include "nodes/access/league_access.hpp"

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::nodes {

struct purge_report {
  /// The nodes that are down, such as "node 3". Each purges its files before it serves again.
  std::vector<std::string> waiting_nodes;
};

/// `purge_nodes` gives up when no node has been able to work on the purge for this long.
inline constexpr int64_t purge_timeout_ms = 30'000;

/// Orders a purge, which the nodes carry out on their own, and returns its number. Callers that
/// purge for the same changes share one purge by giving the same `reason`, which is not stored.
tl::expected<uint64_t, refusal> order_purge(league_access& access, std::string_view reason = {});

/// Returns once no file of a running node holds anything that was overwritten before the call.
/// Safe to repeat. Ends early with UNAVAILABLE if `stop` says so. After a failure, the nodes keep
/// trying.
tl::expected<purge_report, refusal> purge_nodes(league_access& access,
                                                const std::function<bool()>& stop,
                                                std::string_view reason = {});

} // namespace touchline::nodes
