// The keys that encrypt data directories. See docs/adr/0074-encryption-at-rest.md.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace touchline::storage {

/// A secret of 256 bits, which is wiped from memory with the object.
class encryption_key {
public:
  static constexpr std::size_t bytes = 32;
  /// Characters of `id()`.
  static constexpr std::size_t id_digits = 16;

  /// A new random key.
  static encryption_key generate();

  /// The key that `to_hex` wrote as `digits`; nothing unless they are 64 hexadecimal digits.
  static std::optional<encryption_key> from_hex(std::string_view digits);

  encryption_key(const encryption_key&) = default;
  encryption_key& operator=(const encryption_key&) = default;
  ~encryption_key();

  /// The secret itself.
  std::string to_hex() const;

  /// Names the key in logs and errors without revealing it.
  std::string id() const;

  /// Another key, which is the same for the same `purpose`.
  encryption_key derive(std::string_view purpose) const;

  const unsigned char* data() const noexcept { return bytes_.data(); }

private:
  encryption_key();

  std::array<unsigned char, bytes> bytes_{};
};

/// The keys with which a store is opened.
struct store_keys {
  /// Encrypts new stores. Without it, they are not encrypted.
  std::optional<encryption_key> current;
  /// Existing stores may still be encrypted with one of these.
  std::vector<encryption_key> old = {};

  /// The id of `current`; empty if there is none.
  std::string current_id() const { return current ? current->id() : std::string{}; }

  /// The key with this id, or null.
  const encryption_key* find(std::string_view id) const;
};

} // namespace touchline::storage
