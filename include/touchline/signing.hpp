// Texts that leave a server and come back, such as the link in an email.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace touchline {

/// The size of a `signing_key`, and of its signatures.
inline constexpr size_t signing_key_bytes = 32;

/// The shortest part of a signature that `verify` accepts.
inline constexpr size_t min_signature_bytes = 16;

/// A secret key. Each use names a purpose, and what is made for one purpose fails for any other.
/// Purposes that begin with "touchline " are reserved, because the same key signs tokens.
class signing_key {
public:
  explicit signing_key(const std::array<unsigned char, signing_key_bytes>& bytes) : bytes_{bytes} {}

  /// The signature of `content` (HMAC-SHA-512-256).
  std::string sign(std::string_view purpose, std::string_view content) const;

  /// Whether `signature` is the first `bytes` bytes of what `sign` returns. It takes the same time
  /// wherever they differ. False if `bytes` is less than `min_signature_bytes`.
  bool verify(std::string_view purpose, std::string_view content, std::string_view signature,
              size_t bytes = signing_key_bytes) const;

  /// Encrypts and signs `content`, as Base64 for URLs. The same arguments give the same text, and
  /// it does not expire unless `content` holds a time that you check.
  std::string seal(std::string_view purpose, std::string_view content) const;

  /// The content of a text that this key sealed for this purpose. Nothing for any other text, or
  /// for empty content.
  std::optional<std::string> unseal(std::string_view purpose, std::string_view text) const;

protected:
  const std::array<unsigned char, signing_key_bytes>& secret() const noexcept { return bytes_; }

private:
  std::array<unsigned char, signing_key_bytes> bytes_;
};

/// Base64 for URLs, without padding (RFC 4648, section 5).
std::string to_base64(std::string_view bytes);

/// Accepts only what `to_base64` makes of at least one byte.
std::optional<std::string> from_base64(std::string_view text);

/// Random bytes as hexadecimal digits, two for each. Entities must not call this.
std::string random_hex(size_t bytes);

} // namespace touchline
