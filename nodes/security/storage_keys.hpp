// Fetches the keys of encrypted data directories, for every command that opens one.
#pragma once

#include "nodes/configuration/encryption_settings.hpp"
#include "storage/encryption/encryption_key.hpp"

#include <tl/expected.hpp>

#include <cstddef>
#include <functional>
#include <string>

namespace touchline::nodes {

/// Bytes of a key file, or of a key command's output.
inline constexpr std::size_t max_key_text_bytes = 4'096;

struct key_error {
  /// The setting or environment variable.
  std::string origin;
  /// Whole sentences, which never contain a key.
  std::string text;
  /// The key is a systemd credential, and this process is not the service.
  bool is_outside_service = false;
};

/// The keys that the settings name. The files in the environment variables TOUCHLINE_KEY_FILE and
/// TOUCHLINE_OLD_KEY_FILE take their places.
tl::expected<storage::store_keys, key_error> load_storage_keys(encryption_settings settings);

/// Runs the key commands of the settings and replaces each by the keys that it prints, so that
/// `load_storage_keys` does not run it again. A command that fails stays, and can be retried. A
/// command is killed once `stop` returns true.
tl::expected<void, key_error> run_key_commands(encryption_settings& settings,
                                               const std::function<bool()>& stop);

} // namespace touchline::nodes
