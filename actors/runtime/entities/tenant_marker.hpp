// A deleted tenant must not get new entities, even at addresses that never had a tombstone. A
// partition can only read its own entities, so each partition has a marker for such a tenant.
#pragma once

#include "messages/runtime/deletion.hpp"
#include "storage/store.hpp"
#include "touchline/entity.hpp"

#include <string>

namespace touchline::actors {

/// The kind "tenant-marker" of the context "operations". Address: tenant-marker/TENANT/N.
struct tenant_marker {
  static constexpr std::string_view kind = "tenant-marker";
  using state = TenantMarker;
  using event = TenantMarker;
  using messages = message_list<TenantMark>;

  /// Always records an event, so that the last record alone gives the state.
  static decided<event> decide(const state&, const TenantMark&, const header&);

  static void apply(state&, const event&);
};

/// The N with which a tenant's marker belongs to `partition`.
std::string marker_suffix(const std::string& tenant, uint32_t partition, uint32_t partitions);

std::string marker_address(const std::string& tenant, uint32_t partition, uint32_t partitions);

/// Whether the marker in `partition` says that the tenant is deleted.
storage::result<bool> is_tenant_deleted(const storage::store& from, const std::string& tenant,
                                        uint32_t partition, uint32_t partitions);

} // namespace touchline::actors
