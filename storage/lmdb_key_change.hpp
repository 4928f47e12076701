// Switches the encryption of a data directory on or off, or changes its key.
#pragma once

#include "storage/lmdb_environment.hpp"
#include "storage/lmdb_store.hpp"

namespace touchline::storage {

/// Fails with `disk_full` unless the disk has room for a second data file that also holds
/// `journal_bytes`.
result<void> check_room_for_key_change(lmdb_environment& env, std::uint64_t journal_bytes);

/// Replaces the data file by a copy under the current key of `options`, or else by a plaintext copy
/// of format `plain`. It removes the journal, which must have been forgotten, and `env` must be
/// closed afterwards. After a failure or crash, the directory holds the old file or the new one.
result<void> replace_data_file(lmdb_environment& env, const lmdb_options& options,
                               std::uint64_t plain);

/// Changes the key of the quarantined data in the directory of `options`. Fails with `incompatible`
/// if they are too damaged for that and would stay readable without the current key. `is_changing`
/// says that the directory's own key changes.
result<void> change_quarantined_key(const lmdb_options& options, bool is_changing);

} // namespace touchline::storage
