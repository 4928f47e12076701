// A node of its own acknowledges a command when its journal has it, and writes it to its store a
// little later. Who reads the store asks here before, so that he sees what he did.
#pragma once

#include "nodes/access/league_access.hpp"

#include <cstdint>
#include <string>

namespace touchline::front {

/// How long a reader waits at most, in milliseconds: many times what it takes.
inline constexpr int64_t max_wait_for_records_ms = 1'000;

/// Waits until the store has all that the entity at `address` acknowledged. Does nothing before a
/// cluster, whose store does so itself. False if it gave up.
bool wait_for_records(nodes::league_access& league, const std::string& address);

/// Waits until the store has a committed record, or its entity has been deleted since. False if the
/// store fails or takes too long.
bool wait_for_position(nodes::league_access& league, const std::string& address, uint64_t position);

/// Like `wait_for_records`, for all entities of a kind, "fixture-manager".
void wait_for_records_of_kind(nodes::league_access& league, const std::string& kind);

/// The same for all entities, at a cost that does not depend on their number.
void wait_for_all_records(nodes::league_access& league);

} // namespace touchline::front
