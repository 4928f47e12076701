// The cryptography of Web Push: message encryption (RFC 8291) and VAPID (RFC 8292).
#pragma once

#include "touchline/signing.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace touchline::nodes {

/// The longest content that fits in the 4,096 bytes that every push service accepts.
inline constexpr size_t max_push_content_bytes = 3'993;
/// The length of a subscription's authentication secret.
inline constexpr size_t push_secret_bytes = 16;

/// Whether these bytes are an uncompressed point on the curve P-256.
bool is_push_public_key(std::string_view point);

/// A request body in the coding aes128gcm, with a new key and salt. Nothing if the content is too
/// long or the receiver's key is not valid.
std::optional<std::string> encrypt_push(std::string_view content, const std::string& receiver_key,
                                        std::string_view secret);

/// The server's public key, as Base64 for URLs. It is derived from the cluster's key.
std::string vapid_public_key(const signing_key& key);

/// The header Authorization for a JSON object of claims. Nothing if OpenSSL fails.
std::optional<std::string> vapid_authorization(const signing_key& key, std::string_view claims);

} // namespace touchline::nodes
