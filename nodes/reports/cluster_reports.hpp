// The commands `nodes` and `partitions`.
#pragma once

#include "nodes/access/membership_report.hpp"
#include "nodes/reports/report.hpp"

namespace touchline::reports {

/// `found` is what `read_statuses` returned. The nodes that are missing from it are listed too.
report nodes_report(nodes::cluster_access& access, const std::vector<cluster::NodeStatus>& asked);

/// A line for each pinned partition, which also says why a pin is yielding, and then one for each
/// partition that has moved by load, oldest first.
std::string placement_notes(const nodes::replicas_by_partition& partitions);

/// Its table has all partitions, and its data those in `partitions`.
report partitions_report(const nodes::cluster_access& access,
                         nodes::replicas_by_partition partitions);

} // namespace touchline::reports
