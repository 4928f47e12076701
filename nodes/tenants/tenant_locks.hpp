// Locks tenants in every partition while they are loaded; see actors/runtime/entities/tenant_loader.hpp.
#pragma once

#include "actors/runtime/entities/tenant_loader.hpp"
#include "nodes/access/league_access.hpp"
#include "nodes/tenants/tenant_file.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {

/// The locks of some tenants, in all partitions.
tl::expected<std::vector<TenantLocks::Lock>, refusal> read_locks_of(
  league_access& access, const std::vector<std::string>& tenants);

/// For those who read the store, which has only part of a tenant while it is being loaded.
tenant_outcome check_not_loading(const storage::store& from, std::string_view tenant);

/// Sends `lock` to the loader of every partition, and to the first loader last.
tenant_outcome set_locks(actors::client& client, uint32_t partitions, TenantLock lock);

/// A new id for a command of a load.
std::string load_command_id();

} // namespace touchline::nodes
