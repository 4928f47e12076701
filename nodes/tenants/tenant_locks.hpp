// Locks tenants in every partition while they are loaded; see actors/runtime/tenant_loader.hpp.
#pragma once

#include "actors/runtime/tenant_loader.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/tenants/tenant_file.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {

/// The locks of some tenants, in all partitions.
tl::expected<std::vector<TenantLocks::Lock>, refusal> read_locks_of(
  league_access& access, const std::vector<std::string>& tenants);

/// Sends `lock` to the loader of every partition.
tenant_outcome set_locks(actors::client& client, uint32_t partitions, TenantLock lock);

/// A new id for a command of a load.
std::string load_command_id();

} // namespace touchline::nodes
