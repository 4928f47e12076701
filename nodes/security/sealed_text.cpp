#include "nodes/security/sealed_text.hpp"

#include "nodes/security/base64.hpp"

#include <sodium.h>

#include <vector>

namespace touchline::nodes {

namespace {

using sealed_bytes = std::vector<unsigned char>;

sealed_bytes to_sealed_bytes(std::string_view text) {
  return {text.begin(), text.end()};
}

sealed_bytes sealing_key(const identity_key& key, std::string_view purpose) {
  static_assert(crypto_auth_BYTES == crypto_secretbox_KEYBYTES);
  return to_sealed_bytes(key.sign("touchline sealing key 1", purpose));
}

} // namespace

std::string seal_text(const identity_key& key, std::string_view purpose, std::string_view content) {
  // The nonce is a signature of the content, so different contents never share one.
  const auto nonce = key.sign(purpose, content).substr(0, crypto_secretbox_NONCEBYTES);
  sealed_bytes box(content.size() + crypto_secretbox_MACBYTES);
  crypto_secretbox_easy(box.data(), to_sealed_bytes(content).data(), content.size(),
                        to_sealed_bytes(nonce).data(), sealing_key(key, purpose).data());
  return to_base64(nonce + std::string{box.begin(), box.end()});
}

std::optional<std::string> unseal_text(const identity_key& key, std::string_view purpose,
                                       std::string_view text) {
  const auto all = to_sealed_bytes(from_base64(text).value_or(std::string{}));
  if (all.size() <= crypto_secretbox_NONCEBYTES + crypto_secretbox_MACBYTES)
    return std::nullopt;
  const auto box_size = all.size() - crypto_secretbox_NONCEBYTES;
  sealed_bytes content(box_size - crypto_secretbox_MACBYTES);
  if (crypto_secretbox_open_easy(content.data(), &all[crypto_secretbox_NONCEBYTES], box_size,
                                 all.data(), sealing_key(key, purpose).data())
      != 0)
    return std::nullopt;
  return std::string{content.begin(), content.end()};
}

} // namespace touchline::nodes
