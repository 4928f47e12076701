// Flows as JSON.
#pragma once

#include "nodes/records/flow_text.hpp"
#include "nodes/records/stored_flows.hpp"

#include <cstdint>

#include <nlohmann/json_fwd.hpp>

namespace touchline::nodes {

/// `{"counts":{…},"flows":[…],"next":…}`.
nlohmann::json flows_json(const flow_page& page, int64_t now_ms);

/// One flow with its "steps", counted from 1; the one that nothing in the flow caused has no
/// "caused_by".
nlohmann::json flow_json(const flow_story& story, int64_t now_ms);

} // namespace touchline::nodes
