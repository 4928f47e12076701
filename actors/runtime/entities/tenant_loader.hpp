// A tenant that is being loaded must not be read or written until it is whole. Each partition has
// one loader, whose state lists such tenants, so the lock survives a restart or a failover.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "messages/runtime/loading.hpp"
#include "messages/runtime/record.pb.h"
#include "storage/store.hpp"
#include "touchline/entity.hpp"

#include <string>
#include <string_view>

namespace touchline::actors {

/// Tenants that can be locked at the same time. A further load is refused.
inline constexpr int max_locked_tenants = 1'024;

/// The `node` of a record that was loaded from a file or a backup.
inline constexpr std::string_view loaded_record_node = "loaded";

/// A load deletes every entity that it replaces. It begins the command's id with this if the entity
/// returns, so that subscribers are not told of the deletion.
inline constexpr std::string_view replacement_id_prefix = "replace/";

/// Every cluster has this loader. It is locked before a load changes anything and unlocked last, so
/// it alone tells whether a tenant is being loaded.
inline constexpr std::string_view first_loader_address = "loader/0";

/// The kind "loader" of the context "operations". Address: loader/N.
struct tenant_loader {
  static constexpr std::string_view kind = "loader";
  using state = TenantLocks;
  using event = TenantLocks;
  using messages = message_list<TenantLock, TenantLocksGet, TenantLoad, EntityRedact>;

  /// Records the whole new state, so that the last event alone gives it. The first loader announces
  /// the end of a load.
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

/// Whether a load wrote this record only so that a deleted address can be used again.
bool is_placeholder(const Record& record);

/// Null if the tenant is not locked.
const TenantLocks::Lock* find_lock(const TenantLocks& locks, std::string_view tenant);

/// Whether the store says that a tenant is being loaded, or that its load was interrupted.
storage::result<bool> is_tenant_loading(const storage::store& from, std::string_view tenant);

/// The refusal of a command or read to a locked tenant.
refusal tenant_locked(const std::string& tenant);

/// The refusal of a load whose lock a later load has taken.
refusal load_superseded();

} // namespace touchline::actors
