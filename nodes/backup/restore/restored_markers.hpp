// The addresses of a deleted tenant's markers depend on the number of partitions, which a restore
// can change.
#pragma once

#include "storage/store.hpp"

#include <cstdint>

namespace touchline::nodes {

/// Makes each of `partitions` say what a tenant's newest marker says, for every tenant with
/// markers.
storage::result<void> place_tenant_markers(storage::store& store, std::uint32_t partitions);

} // namespace touchline::nodes
