// Shrinks a cluster to its first nodes, or lets it grow again.
#pragma once

#include "nodes/access/connect_access.hpp"

#include <chrono>
#include <functional>
#include <string>

namespace touchline::nodes {

/// Drains and removes the nodes with ids above `count`. After a success no partition depends on
/// them, so their disks may be deleted. Each step follows from the cluster's state, so a call
/// continues an interrupted one. `report` gets a sentence whenever the step changes.
tl::expected<void, refusal> resize_cluster(cluster_access& access, uint32_t count,
                                           std::chrono::seconds timeout,
                                           const std::function<void(const std::string&)>& report);

} // namespace touchline::nodes
