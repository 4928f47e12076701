// The stored states of a league's entities.
#pragma once

#include "actors/runtime/partitions/storage_refusal.hpp"
#include "nodes/records/stored_state.hpp"
#include "nodes/records/tenant_addresses.hpp"

#include <string>
#include <vector>

namespace touchline::people {

/// Calls `visit(tenant, address, state)` for each entity whose address begins with `prefix`.
template <class State, class Visit>
tl::expected<void, refusal> visit_states(const storage::store& from,
                                         const std::vector<std::string>& tenants,
                                         std::string_view prefix, const Visit& visit) {
  for (const auto& tenant : tenants) {
    const auto addresses = nodes::addresses_of_tenant(from, tenant);
    if (!addresses)
      return tl::unexpected{actors::to_refusal(addresses.error())};
    for (const auto& address : *addresses) {
      if (!address.starts_with(prefix))
        continue;
      const auto state = nodes::read_state_of<State>(from, address);
      if (!state)
        return refuse(UNAVAILABLE, state.error());
      visit(tenant, address, *state);
    }
  }
  return {};
}

} // namespace touchline::people
