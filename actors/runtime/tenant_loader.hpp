// A tenant that is being loaded must not be read or written until it is whole. Each partition has
// one loader, whose state lists such tenants, so the lock survives a restart or a failover.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "messages/runtime/loading.hpp"
#include "storage/store.hpp"
#include "touchline/entity.hpp"

#include <string>
#include <string_view>

namespace touchline::actors {

/// Tenants that can be locked at the same time. A further load is refused.
inline constexpr int max_locked_tenants = 1'024;

/// The `node` of a record that was loaded from a file or a backup.
inline constexpr std::string_view loaded_record_node = "loaded";

/// The kind "loader" of the context "operations". Address: loader/N.
struct tenant_loader {
  static constexpr std::string_view kind = "loader";
  using state = TenantLocks;
  using event = TenantLocks;
  using messages = message_list<TenantLock, TenantLocksGet, TenantLoad, EntityRedact>;

  /// Records the whole new state, so that the last event alone gives it.
  static decided<event> decide(const state&, const TenantLock&, const header&);
  static decided<event> decide(const state&, const TenantLocksGet&, const header&);
  /// Reached only at an address that is not a partition's loader.
  static decided<event> decide(const state&, const TenantLoad&, const header&);
  static decided<event> decide(const state&, const EntityRedact&, const header&);

  static void apply(state&, const event&);
};

/// The N with which a loader belongs to `partition`.
std::string loader_key(uint32_t partition, uint32_t partitions);
std::string loader_address(uint32_t partition, uint32_t partitions);

/// The stored state of the loader at `address`.
storage::result<TenantLocks> read_tenant_locks(const storage::store& from,
                                               const std::string& address);

/// Null if the tenant is not locked.
const TenantLocks::Lock* find_lock(const TenantLocks& locks, std::string_view tenant);

/// The refusal of a command or read to a locked tenant.
refusal tenant_locked(const std::string& tenant);

/// The refusal of a load whose lock a later load has taken.
refusal load_superseded();

} // namespace touchline::actors
