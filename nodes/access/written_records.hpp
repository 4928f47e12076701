// A single server acknowledges a command once it is in the journal, and writes it to the store a
// little later. Code that reads the store waits first, with `entity_access::wait_for` or here.
#pragma once

#include "nodes/access/league_access.hpp"

#include <cstdint>
#include <string>

namespace touchline::nodes {

/// How long a reader waits for particular entities, before it waits for the whole store.
inline constexpr int64_t entity_wait_ms = 1'000;

/// How long a reader waits for the whole store, before it is refused with UNAVAILABLE.
inline constexpr int64_t max_wait_for_records_ms = 8'000;

/// Waits until the store has a committed record, or its entity has been deleted since. False if the
/// store fails or takes longer than `entity_wait_ms`.
[[nodiscard]] bool wait_for_position(league_access& league, const std::string& address,
                                     uint64_t position);

} // namespace touchline::nodes
