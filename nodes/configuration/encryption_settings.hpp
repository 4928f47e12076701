// Where the keys of encrypted data directories come from. See docs/operator/encryption.md.
#pragma once

#include "nodes/configuration/settings_section.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

namespace touchline::nodes {

struct key_source {
  enum class kind : std::uint8_t { file, command, credential, fetched };

  kind from = kind::file;
  /// An absolute path, a shell command, the name of a systemd credential, or the keys that a
  /// command has printed.
  std::string value;
  /// The setting or environment variable that names it.
  std::string origin;
};

struct encryption_settings {
  /// Without it, data are not encrypted.
  std::optional<key_source> key;
  /// Keys that data directories may still be encrypted with.
  std::optional<key_source> old_key;
  /// Commands run in this folder, and are killed after this time.
  std::filesystem::path command_folder;
  std::int64_t command_timeout_ms = 30'000;
};

/// Reads touchline.encryption, without fetching the keys. `folder` is that of the file.
encryption_settings read_encryption(settings_section from, const std::filesystem::path& folder);

} // namespace touchline::nodes
