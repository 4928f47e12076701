// The plan that rollover.confirm would carry out now.
#pragma once

#include "messages/leagues.hpp"
#include "messages/runtime/error.hpp"
#include "nodes/access/league_access.hpp"

#include <tl/expected.hpp>

namespace touchline::nodes {

/// Reads from the store what the league's entities would report, and plans from it as the league
/// does. Changes nothing. Blocks.
tl::expected<RolloverPlan, refusal> preview_rollover(league_access& access,
                                                     const RolloverRequest& request);

} // namespace touchline::nodes
