// Flows as people read them.
#pragma once

#include "nodes/records/flow_list.hpp"

#include <cstdint>
#include <iosfwd>
#include <string>

namespace touchline::nodes {

/// "2026-11-22 10:25:52.681", UTC; "-" for 0.
std::string time_text(int64_t ms);

/// The same without the fraction of a second.
std::string second_text(int64_t ms);

/// A flow as a sequence, a line for each message: its number, that of the message that caused it,
/// when it was handled, on which node, what it was, and which entity handled it. The entity that
/// sent it is the one that handled its cause.
void print_flow_story(std::ostream& out, const flow_story& story, int64_t now_ms);

} // namespace touchline::nodes
