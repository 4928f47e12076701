// Open workflows as steps that their flows wait for.
#pragma once

#include "nodes/records/open_steps.hpp"

#include <optional>
#include <string>

namespace touchline::nodes {

/// Whether a record started the workflow at this address, or ran it again.
bool begins_workflow_run(const std::string& address, const Record& record);

/// The workflow as an open step of the flow that began its current run. Nothing if it has ended,
/// has been deleted, or is damaged or blocked.
storage::result<std::optional<open_step>> read_open_workflow(const storage::store& from,
                                                             const std::string& address);

} // namespace touchline::nodes
