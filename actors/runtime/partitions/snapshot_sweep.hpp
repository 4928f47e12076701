// Finds the entities of a partition whose state has to be rebuilt from their events.
#pragma once

#include "actors/runtime/entities/entity.hpp"
#include "actors/runtime/partitions/inspection.hpp"
#include "storage/store.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <set>
#include <string>
#include <vector>

namespace touchline::actors {

/// Addresses of the store that one step looks at.
inline constexpr std::size_t sweep_page_addresses = 4'096;

/// Entities that a partition rebuilds at the same time, and that it starts in one tick.
inline constexpr std::size_t max_parallel_rebuilds = 4;
inline constexpr std::size_t max_rebuilds_per_tick = 256;

/// Sweeps that a partition remembers. An operator's order is refused while all are unfinished.
inline constexpr std::size_t max_sweeps = 16;

/// One pass over a partition's entities.
struct snapshot_sweep {
  /// The operator's order; 0 for the pass that looks for outdated snapshots.
  uint64_t order = 0;
  /// A kind, or addresses separated by line breaks; empty for all.
  std::string target = {};
  /// The last address that was looked at.
  std::string after = {};
  std::size_t pages = 0;
  bool is_scanning = false;
  bool is_scanned = false;
  std::deque<std::string> found = {};
  std::set<std::string> running = {};
  /// The last snapshot is in the store once this ticket is applied; 0 while entities remain.
  uint64_t last_ticket = 0;
  rebuild_status status = {};
};

/// The next addresses of a sweep.
struct sweep_page {
  uint64_t order = 0;
  std::vector<std::string> found = {};
  std::string after = {};
  bool at_end = true;
  /// Why the store could not be read; empty if it could.
  std::string error = {};
};

/// Where a sweep reads.
struct sweep_source {
  const storage::store& store;
  const entity_kinds& kinds;
  uint32_t partition = 0;
  uint32_t partitions = 1;
};

/// Reads the page after `after`. It reads many snapshots, so it belongs on a background thread.
sweep_page read_sweep_page(const sweep_source& from, uint64_t order, const std::string& target,
                           const std::string& after);

/// Whether this program has finished a sweep of the partition before.
bool is_swept(const sweep_source& from);

/// Records that, so that a new leader of a large partition does not read every snapshot again.
void put_swept(const sweep_source& from, storage::write_batch& batch);

} // namespace touchline::actors
