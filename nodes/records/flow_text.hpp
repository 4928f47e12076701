// Flows as people read them.
#pragma once

#include "nodes/records/flow_list.hpp"

#include <cstdint>
#include <iosfwd>
#include <string>

namespace touchline::nodes {

/// "2026-11-22 10:25:52.681", UTC; "-" for 0.
std::string time_text(int64_t ms);

/// The counts as a table, and a line for each of the flows, with what it waits for and lost below.
void print_flow_list(std::ostream& out, const flow_page& page, int64_t now_ms);

/// A line that says how to list the next page; empty on the last page.
std::string next_page_text(const flow_page& page);

/// The error for a value of `--after` that is not a cursor.
inline constexpr const char* invalid_flow_cursor
  = "--after must be the value that the previous page of flows ended with.";

/// A flow as a sequence, a line for each message: its number, that of the message that caused it,
/// when it was handled, on which node, what it was, and which entity handled it. The entity that
/// sent it is the one that handled its cause.
void print_flow_story(std::ostream& out, const flow_story& story, int64_t now_ms);

} // namespace touchline::nodes
