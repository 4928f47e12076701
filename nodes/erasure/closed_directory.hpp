// Cleans a data directory that no node is running on. Both functions are safe to repeat, and need
// disk space for a compacted copy.
#pragma once

#include "messages/runtime/erasure.hpp"
#include "storage/lmdb/lmdb_store.hpp"

#include <span>

namespace touchline::nodes {

/// Removes everything that has been overwritten or erased from the journal, the log's rows and the
/// free pages. Log entries that have not been cut stay. For an open store, see `storage::purge`.
storage::result<void> clean_closed_directory(const storage::lmdb_options& options);

/// For an old copy of a node's data, such as a quarantined one. Applies its logs to its content,
/// whether they were committed or not, and drops them. Then it erases the people, removes their
/// `Erasure::entities` and cleans the files. All other data stays readable for `recover`.
storage::result<void> erase_in_closed_directory(storage::lmdb_options options,
                                                std::span<const Erasure> erasures);

} // namespace touchline::nodes
