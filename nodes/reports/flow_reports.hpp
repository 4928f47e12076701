// The commands `flows` and `flow`.
#pragma once

#include "nodes/records/flow_list.hpp"
#include "nodes/reports/record_source.hpp"
#include "nodes/reports/report.hpp"

#include <functional>

namespace touchline::reports {

/// The error for a value of `--after` that is not a cursor.
inline constexpr const char* invalid_flow_cursor
  = "--after must be the value that the previous page of flows ended with.";

/// Nothing if `after` is neither empty nor a cursor.
std::optional<nodes::flow_request> flow_request_of(std::string state, size_t limit,
                                                   const std::string& after);

/// Counts all flows, and lists one page of them with what they are waiting for. Without `views`,
/// the open workflows are found by reading all workflows from the store.
report_result flows_report(const record_source& from, const nodes::flow_request& what,
                           int64_t now_ms, view_reader* views = nullptr);

/// One flow. Its text is a list of steps, unless `draw` is given.
report_result flow_report(const record_source& from, const std::string& id, int64_t now_ms,
                          const std::function<std::string(const nodes::flow_story&)>& draw = {});

} // namespace touchline::reports
