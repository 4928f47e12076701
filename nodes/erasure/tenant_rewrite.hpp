// Removes people from the records of one tenant in a running cluster.
#pragma once

#include "actors/runtime/client.hpp"
#include "messages/runtime/erasure.hpp"
#include "nodes/access/league_access.hpp"

#include <functional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// If the people are still being written after this many rounds, the rewrite fails.
inline constexpr int max_rewrite_rounds = 20;

/// Repeats until a round finds nothing. Safe to repeat, and to run twice at once.
tl::expected<void, refusal> rewrite_tenant(league_access& access, actors::client& client,
                                           const std::string& tenant,
                                           std::vector<ErasureSubject> subjects,
                                           const std::function<bool()>& stop);

} // namespace touchline::nodes
