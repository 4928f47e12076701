// Deleting a whole tenant, and taking its name into use again. All of this needs an operator's
// rights and a finished upgrade, and is safe to repeat after a failure or a crash.
#pragma once

#include "nodes/access/league_access.hpp"

#include <functional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// How long `delete_tenant` waits for the next tombstone before it gives up, in milliseconds.
inline constexpr int64_t tombstone_timeout_ms = 60'000;

using address_test = std::function<bool(const std::string& address)>;

/// Marks the tenant as deleted, so that it gets no new entities.
tl::expected<void, refusal> close_tenant(league_access& access, const std::string& tenant);

/// Deletes every entity of `addresses_of_tenant`, accounts first, until none is left. Returns how
/// many it deleted, once all have their tombstones. Leaves a tenant alone that is not closed, or
/// has been reopened. Ends early with UNAVAILABLE if `stop` says so. Subscribers are not told of
/// the entities for which `returns` is true.
tl::expected<size_t, refusal> erase_closed_tenant(league_access& access, const std::string& tenant,
                                                  const std::function<bool()>& stop = {},
                                                  const address_test& returns = {});

/// Both of them.
tl::expected<size_t, refusal> delete_tenant(league_access& access, const std::string& tenant,
                                            const std::function<bool()>& stop = {});

/// Deletes single entities, and returns once all have their tombstones.
tl::expected<void, refusal> delete_entities(league_access& access,
                                            std::vector<std::string> addresses,
                                            const std::function<bool()>& stop = {});

/// Lets a closed tenant have new entities again. Call it after loading or restoring the tenant.
/// Changes nothing if the tenant is not closed.
tl::expected<void, refusal> reopen_tenant(league_access& access, const std::string& tenant);

} // namespace touchline::nodes
