// The command `confirm-time`.
#pragma once

#include "nodes/access/cluster_questions.hpp"
#include "nodes/reports/report.hpp"

namespace touchline::reports {

/// Confirms the cluster's time. Fails unless a majority of the nodes then trusts it.
report_result confirm_time(nodes::cluster_questions& questions);

} // namespace touchline::reports
