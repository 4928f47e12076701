// The journal of a workflow that has ended, which is in its records but no longer in its state.
#pragma once

#include "messages/runtime/workflows.hpp"
#include "storage/store.hpp"

#include <tl/expected.hpp>

#include <string>
#include <vector>

namespace touchline::actors {

/// The turns from the workflow's latest start or restart up to the record at `position`, including
/// those after its end. Refuses with UNAVAILABLE if the store does not have that record yet.
tl::expected<std::vector<WorkflowTurn>, refusal> read_last_journal(const storage::store& from,
                                                                   const std::string& address,
                                                                   uint64_t position);

/// The message with its `journal` filled in, if the workflow with this state can be run again.
tl::expected<WorkflowRerun, refusal> with_last_journal(const WorkflowRerun& message,
                                                       const storage::store& from,
                                                       const std::string& address,
                                                       uint64_t position,
                                                       const google::protobuf::Message& state);

} // namespace touchline::actors
