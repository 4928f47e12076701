// A single server acknowledges a command once it is in the journal, and writes it to the store a
// little later. Code that reads the store waits here first, so that it sees acknowledged commands.
#pragma once

#include "nodes/access/league_access.hpp"

#include <cstdint>
#include <string>

namespace touchline::front {

/// How long a reader waits for particular entities, before it waits for the whole store.
inline constexpr int64_t entity_wait_ms = 1'000;

/// How long a reader waits for the whole store, before it is refused with UNAVAILABLE.
inline constexpr int64_t max_wait_for_records_ms = 8'000;

/// Waits until the store has all that the entity at `address` has acknowledged. After a refusal the
/// store may have older data, and must not be read. A cluster's store needs no waiting.
[[nodiscard]] tl::expected<void, refusal> wait_for_records(nodes::league_access& league,
                                                           const std::string& address);

/// The same for all entities of a kind, such as "fixture-manager".
[[nodiscard]] tl::expected<void, refusal> wait_for_records_of_kind(nodes::league_access& league,
                                                                   const std::string& kind);

/// The same for all entities, at a cost that does not depend on their number.
[[nodiscard]] tl::expected<void, refusal> wait_for_all_records(nodes::league_access& league);

/// Waits until the store has a committed record, or its entity has been deleted since. False if the
/// store fails or takes longer than `entity_wait_ms`.
[[nodiscard]] bool wait_for_position(nodes::league_access& league, const std::string& address,
                                     uint64_t position);

} // namespace touchline::front
