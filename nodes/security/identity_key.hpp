// The secret of a node's data directory: whatever leaves the node and must be recognised later is
// signed with it.
#pragma once

#include "messages/runtime/error.hpp"
#include "touchline/signing.hpp"

#include <tl/expected.hpp>

#include <array>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// Bytes of an identity key.
inline constexpr size_t identity_key_bytes = signing_key_bytes;
/// Its file in the data directory.
inline constexpr const char* identity_key_file = "identity.key";

/// The signing key that a data directory stores.
class identity_key : public signing_key {
public:
  using signing_key::signing_key;

  /// Nothing for another number of bytes than a key has.
  static std::optional<identity_key> of_bytes(std::string_view bytes);

  /// Reads the key of a data directory; draws one and writes it for its owner alone when there is
  /// none. One sentence for a file of the wrong size, one that others may read, or one that cannot
  /// be read or written.
  static tl::expected<identity_key, refusal> open(const std::filesystem::path& data_directory);

  /// Makes this the key of a data directory that has none yet.
  tl::expected<void, refusal> keep_in(const std::filesystem::path& data_directory) const;

  /// Replaces a data directory's key atomically. On failure the directory still has a key.
  tl::expected<void, refusal> replace_in(const std::filesystem::path& data_directory) const;

  /// The key itself, `identity_key_bytes` long: for the map of a cluster, whose nodes share it.
  std::string bytes() const {
    return {reinterpret_cast<const char*>(secret().data()), secret().size()};
  }
};

} // namespace touchline::nodes
