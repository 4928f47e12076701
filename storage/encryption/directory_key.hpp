// Which key a data directory needs. Nothing here changes the directory.
#pragma once

#include "storage/data_directory.hpp"
#include "storage/encryption/encryption_key.hpp"
#include "storage/error.hpp"

#include <filesystem>
#include <string>

namespace touchline::storage {

/// The id of the key that encrypts the directory; empty if it is not encrypted or has no data.
/// Fails like `check_data_file`. Nobody may write to the directory meanwhile.
result<std::string> key_id_of(const std::filesystem::path& directory);

/// The key with this id. Fails with `incompatible`, in a sentence about `directory`.
result<encryption_key> key_for(const std::filesystem::path& directory, const std::string& id,
                               const store_keys& keys);

/// `data_directory::take`, which fails like `key_for` if the directory needs another key.
result<data_directory> take_with_keys(const std::filesystem::path& directory,
                                      const store_keys& keys);

} // namespace touchline::storage
