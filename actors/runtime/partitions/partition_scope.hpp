// What the parts of a partition may read: the node's store, entity kinds, routes, clock and
// options.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/options.hpp"
#include "actors/runtime/partitions/router.hpp"
#include "actors/runtime/time/clock.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace touchline::actors {

/// Rows of the store that a new leader reads at a time to find its timers and effects. It handles
/// commands between two pages.
inline constexpr size_t recovery_page_rows = 4'096;

/// One partition's read-only view of its node.
struct partition_scope {
  const storage::store& store;
  const entity_kinds& kinds;
  const router& routes;
  const clock& time;
  const runtime_options& options;
  uint32_t index = 0;

  /// Whether an address belongs to this partition. All partitions of a node share the store.
  bool owns(std::string_view address) const { return routes.index_of(address) == index; }
};

} // namespace touchline::actors
