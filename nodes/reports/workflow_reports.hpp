// The command `workflows`, and the steps of one workflow.
#pragma once

#include "messages/runtime/workflows.hpp"
#include "nodes/reports/report.hpp"
#include "nodes/reports/workflow_search.hpp"
#include "touchline/view.hpp"

namespace touchline::reports {

/// A page of `find_workflows`. Its data has `workflows`, `total`, `next` and `incomplete`, and
/// `effects_error` if failing effects may be missing.
report_result workflows_report(view_reader& views, const std::string& prefix,
                               const std::string& after, uint32_t limit,
                               const call_source& calls = {}, const workflow_filter& filter = {});

text_table workflows_table(const std::vector<nodes::OpenWorkflow>& rows);

/// What a search may have missed, as whole lines; empty if it is complete.
std::string workflows_warning(const found_workflows& found);

/// Its data is an array. `timers` are the workflow's running timers.
report steps_report(const WorkflowState& state, const std::vector<Timer>& timers);

} // namespace touchline::reports
