// The command `workflows`, and the stage and steps of one workflow.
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

/// `filter` is the one that found the rows.
text_table workflows_table(const std::vector<nodes::OpenWorkflow>& rows,
                           const workflow_filter& filter);

/// What a search may have missed, as whole lines; empty if it is complete.
std::string workflows_warning(const found_workflows& found);

/// A workflow's stage, problem and parent, in `before`.
report stage_report(const std::string& address, const WorkflowState& state);

/// The steps of the workflow that has `state` and `timers` after the record at `position`. Its data
/// is an array.
report_result steps_report(const storage::store& from, const std::string& address,
                           uint64_t position, const WorkflowState& state,
                           const std::vector<Timer>& timers);

} // namespace touchline::reports
