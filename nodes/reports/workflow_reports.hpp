// The command `workflows`, and the steps of one workflow.
#pragma once

#include "messages/runtime/workflows.hpp"
#include "nodes/reports/report.hpp"
#include "touchline/view.hpp"

namespace touchline::reports {

/// One page of the open workflows whose address begins with `prefix`. Its data has `workflows`,
/// `total`, `next` and `incomplete`.
report_result workflows_report(view_reader& views, const std::string& prefix,
                               const std::string& after, uint32_t limit);

/// Its data is an array. `timers` are the workflow's running timers.
report steps_report(const WorkflowState& state, const std::vector<Timer>& timers);

} // namespace touchline::reports
