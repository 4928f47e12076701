// AES-256-GCM.
#pragma once

#include "storage/encryption/encryption_key.hpp"

#include <cstddef>
#include <memory>
#include <string_view>

namespace touchline::storage {

/// Uses libsodium, whose AES needs the processor's x86 AES instructions. Other machines get the
/// same bytes from OpenSSL, so a data directory can move between them. Thread safe.
class aes_gcm {
public:
  static constexpr std::size_t nonce_bytes = 12;
  static constexpr std::size_t tag_bytes = 16;

  /// `is_portable` chooses OpenSSL on any machine.
  explicit aes_gcm(const encryption_key& key, bool is_portable = false);
  aes_gcm(const aes_gcm&) = delete;
  aes_gcm& operator=(const aes_gcm&) = delete;
  ~aes_gcm();

  /// Writes the ciphertext and then the tag to `out`. The tag also covers `context`.
  void encrypt(const char* nonce, std::string_view context, std::string_view plain,
               char* out) const;

  /// Writes `encrypted.size() - tag_bytes` bytes to `out`. False if they are not authentic.
  bool decrypt(const char* nonce, std::string_view context, std::string_view encrypted,
               char* out) const;

private:
  struct expanded_key;

  encryption_key key_;
  /// Null where libsodium has no AES.
  std::unique_ptr<expanded_key> expanded_;
};

} // namespace touchline::storage
