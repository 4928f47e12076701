// How values look in an encrypted store. See docs/adr/0074-encryption-at-rest.md.
#pragma once

#include "storage/encryption/aes_gcm.hpp"
#include "storage/layout.hpp"
#include "storage/write_batch.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::storage {

/// The format of an encrypted store, with or without the features of formats 6 and 7.
inline constexpr std::uint64_t first_encrypted_format = 8;
/// The format of an encrypted store with the features of `store_format`.
inline constexpr std::uint64_t encrypted_format = 10;
static_assert(store_format < encrypted_format, "the next format has to skip the encrypted one");

/// The format of an encrypted store, given the one that it would have without encryption.
constexpr std::uint64_t encrypted_format_of(std::uint64_t plain) noexcept {
  return plain < first_encrypted_format ? first_encrypted_format : encrypted_format;
}

/// The only row of an encrypted store that is not encrypted, in table meta. It holds the key's id
/// and the store's random salt.
inline constexpr std::string_view key_row = "touchline/key";

/// Encrypts the values of one store. An encrypted value is sealed like any other, so damage can be
/// found without the key. Its payload is the nonce, the ciphertext and the tag, which also covers
/// the table and the row's key. Thread safe.
class value_cipher {
public:
  /// Bytes by which a value grows.
  static constexpr std::size_t overhead_bytes = aes_gcm::nonce_bytes + aes_gcm::tag_bytes;

  /// For a new store.
  explicit value_cipher(const encryption_key& key);

  /// For the store with this payload of `key_row`.
  value_cipher(const encryption_key& key, std::string row);

  /// The id of the key that a payload of `key_row` names.
  static std::string key_id_in(std::string_view row);

  /// The payload of `key_row`.
  const std::string& row() const noexcept { return row_; }

  /// Encrypts a sealed value into `buffer`, and returns that.
  std::string_view encrypt(table where, std::string_view key, std::string_view value,
                           std::string& buffer) const;

  /// Decrypts a stored value into `buffer`, and returns that. If it is not authentic, the result is
  /// empty, which `open_value` refuses.
  std::string_view decrypt(table where, std::string_view key, std::string_view stored,
                           std::string& buffer) const;

  /// Replaces `out` by the batch with its values encrypted.
  void encrypt(const write_batch& batch, write_batch& out) const;

  /// The batch with its values decrypted; nothing if one is not authentic.
  std::optional<write_batch> decrypt(const write_batch& batch) const;

private:
  const std::string row_;
  const aes_gcm cipher_;
  /// Nonces count up from a random start that is never stored, so that a copied or restored
  /// directory does not repeat them.
  std::array<char, aes_gcm::nonce_bytes> first_nonce_{};
  mutable std::atomic<std::uint64_t> used_nonces_ = 0;
};

} // namespace touchline::storage
