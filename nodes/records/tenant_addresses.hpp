// The entities of one tenant, found without looking at those of others.
#pragma once

#include "storage/store.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace touchline::nodes {

/// The addresses that have a stream and that `access_policy::tenant_of` assigns to `tenant`, in
/// order.
storage::result<std::vector<std::string>> addresses_of_tenant(const storage::store& from,
                                                              const std::string& tenant);

/// The position of each tombstone of a tenant, by address.
storage::result<std::map<std::string, std::uint64_t>> tombstones_of_tenant(
  const storage::store& from, const std::string& tenant);

} // namespace touchline::nodes
