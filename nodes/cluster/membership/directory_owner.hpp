// Which application a data directory belongs to. Message numbers differ between applications, so a
// program must neither read nor change another one's directory, or one of a newer revision.
#pragma once

#include "messages/runtime/revision_pair.hpp"
#include "nodes/cluster/cluster.pb.h"
#include "storage/lmdb/lmdb_store.hpp"

#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>

namespace touchline::cluster {

/// Opens a store as `lmdb_store::open` does, but fails with `incompatible`, before anything is
/// written, if it belongs to another application or a newer revision. For a copy, `original` is the
/// directory that the error names. If `options` asks for content sums, they follow the directory's
/// own partitions.
storage::result<std::unique_ptr<storage::lmdb_store>> open_own_directory(
  storage::lmdb_options options, const std::filesystem::path& original = {});

/// Asks for a content sum for each of so many partitions.
void sum_by_partition(storage::lmdb_options& options, std::uint32_t partitions);

/// The number of partitions that a directory has; nothing for a new one.
storage::result<std::optional<std::uint32_t>> stored_partitions(const storage::store& store);

/// Fails only if the directory needs another key, or can be read and belongs to another
/// application. Changes nothing.
storage::result<void> check_directory_owner(const std::filesystem::path& directory,
                                            const storage::store_keys& keys);

/// Adds the row that names this process's application as the directory's owner.
void put_directory_owner(storage::write_batch& batch);

/// The revisions that a program must know to open the directory; 0 if the directory names none.
storage::result<revision_pair> directory_revisions(const storage::store& store);

/// Adds the row that makes programs without `needed` refuse the directory. With it the store gets
/// format 9, so `needed` must have runtime revision 4.
void put_directory_revisions(storage::write_batch& batch, revision_pair needed);

/// Whether a store has neither data nor a cluster.
bool has_never_joined(const storage::store& store);

/// The newest cluster map that a directory has; empty for none.
ClusterMap stored_map(const storage::store& store);

} // namespace touchline::cluster
