// Switches the encryption of a data directory on or off, or changes its key.
#pragma once

#include "storage/encryption/encryption_key.hpp"
#include "storage/lmdb/compactor.hpp"
#include "storage/lmdb/lmdb_environment.hpp"

#include <filesystem>
#include <functional>

namespace touchline::storage {

/// Fails with `disk_full` unless the disk has room for a second data file that also holds
/// `journal_bytes`.
result<void> check_room_for_key_change(lmdb_environment& env, std::uint64_t journal_bytes);

/// Replaces the data file by a copy under the current key, or else by a plaintext copy
/// of format `plain`. It removes the journal, which must have been forgotten, and `env` must be
/// closed afterwards. After a failure or crash, the directory holds the old file or the new one.
result<void> replace_data_file(lmdb_environment& env, const store_keys& keys,
                               const compaction_options& copying, std::uint64_t plain);

/// Changes the key of the quarantined data in `directory`. Fails with `incompatible`
/// if they are too damaged for that and would stay readable without the current key. `is_changing`
/// says that the directory's own key changes. `reopen` opens a store under the current key.
result<void> change_quarantined_key(
  const std::filesystem::path& directory, const store_keys& keys, bool is_changing,
  const std::function<result<void>(const std::filesystem::path&)>& reopen);

} // namespace touchline::storage
