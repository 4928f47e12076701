// The stored states of a league's entities.
#pragma once

#include "touchline/entity_access.hpp"

#include <string>
#include <vector>

namespace touchline::people {

/// Calls `visit(tenant, address, state)` for each entity whose address begins with `prefix`.
template <class State, class Visit>
tl::expected<void, refusal> visit_states(stored_entities from,
                                         const std::vector<std::string>& tenants,
                                         std::string_view prefix, const Visit& visit) {
  for (const auto& tenant : tenants) {
    const auto addresses = from.addresses_of_tenant(tenant);
    if (!addresses)
      return tl::unexpected{addresses.error()};
    for (const auto& address : *addresses) {
      if (!address.starts_with(prefix))
        continue;
      const auto state = from.state<State>(address);
      if (!state)
        return refuse(UNAVAILABLE, state.error().text);
      visit(tenant, address, *state);
    }
  }
  return {};
}

} // namespace touchline::people
