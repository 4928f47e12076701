#include "nodes/front/webhooks/webhook_signature.hpp"

#include <sodium.h>

#include <array>
#include <string_view>

namespace touchline::front {

namespace {

constexpr std::string_view webhook_secret_prefix = "whsec_";

/// A key or a hash.
using hmac_bytes = std::array<unsigned char, crypto_auth_hmacsha256_BYTES>;

std::string padded_base64(const hmac_bytes& bytes) {
  std::array<char, sodium_base64_ENCODED_LEN(sizeof(hmac_bytes), sodium_base64_VARIANT_ORIGINAL)>
    out{};
  return sodium_bin2base64(out.data(), out.size(), bytes.data(), bytes.size(),
                           sodium_base64_VARIANT_ORIGINAL);
}

std::string webhook_signature(std::string_view secret, const std::string& content) {
  if (secret.starts_with(webhook_secret_prefix))
    secret.remove_prefix(webhook_secret_prefix.size());
  std::vector<unsigned char> key(secret.size() + 1);
  size_t key_bytes = 0;
  sodium_base642bin(key.data(), key.size(), secret.data(), secret.size(), nullptr, &key_bytes,
                    nullptr, sodium_base64_VARIANT_ORIGINAL);
  crypto_auth_hmacsha256_state state;
  crypto_auth_hmacsha256_init(&state, key.data(), key_bytes);
  crypto_auth_hmacsha256_update(&state, reinterpret_cast<const unsigned char*>(content.data()),
                                content.size());
  hmac_bytes hash{};
  crypto_auth_hmacsha256_final(&state, hash.data());
  return "v1," + padded_base64(hash);
}

} // namespace

std::string new_webhook_secret() {
  hmac_bytes key{};
  randombytes_buf(key.data(), key.size());
  return std::string{webhook_secret_prefix} + padded_base64(key);
}

std::vector<std::string> signature_headers(const WebhookSecrets& secrets, const std::string& id,
                                           const clock_reading& time, const std::string& body) {
  constexpr int64_t ms_per_second = 1'000;
  const auto timestamp = std::to_string(time.now_ms / ms_per_second);
  const auto content = id + '.' + timestamp + '.' + body;
  auto signatures = webhook_signature(secrets.current(), content);
  if (!secrets.previous().empty() && time.earliest_ms() < secrets.previous_until_ms())
    signatures += ' ' + webhook_signature(secrets.previous(), content);
  return {"webhook-id: " + id, "webhook-timestamp: " + timestamp,
          "webhook-signature: " + signatures};
}

} // namespace touchline::front
