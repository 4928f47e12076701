// A made-up Sunday league in the middle of its season, for looking around.
#pragma once

#include "touchline/message.hpp"

#include <tl/expected.hpp>

#include <chrono>

namespace touchline::nodes {
class identity_key;
class league_access;
} // namespace touchline::nodes

namespace touchline::demo {

/// Creates the league in an empty store, with results up to `today` and a few things for each
/// account to do. The same date gives the same league.
tl::expected<void, refusal> create_league(nodes::league_access& access,
                                          const nodes::identity_key& key,
                                          std::chrono::sys_days today);

} // namespace touchline::demo
