// What replicas know of a purge. See docs/adr/0073-purging.md.
#pragma once

#include "storage/store.hpp"

#include <atomic>
#include <cstdint>

namespace touchline::storage {
class lmdb_store;
} // namespace touchline::storage

namespace touchline::cluster {

/// Part of a partition's content, so it also reaches a replica in a snapshot.
struct purge_marker {
  /// Of the purge; 0 if there has been none.
  uint64_t number = 0;
  /// The last entry that has to leave the log. The marker's own entry is a later one.
  uint64_t index = 0;
};

/// A marker that cannot be read counts as none.
purge_marker read_marker(const storage::store& from, uint32_t partition, uint32_t partitions);

void put_marker(storage::write_batch& batch, uint32_t partition, uint32_t partitions,
                const purge_marker& marker);

/// Shared by a node and its replicas.
struct purge_state {
  /// Null for a store without files.
  const storage::lmdb_store* files = nullptr;
  /// The number of the newest purge.
  std::atomic<uint64_t> ordered = 0;
  /// The node has missed a purge, so its leaders run no entities and answer no reads.
  std::atomic<bool> is_held_back = false;
  /// The node knows that it has missed no purge.
  std::atomic<bool> may_serve = false;
};

} // namespace touchline::cluster
