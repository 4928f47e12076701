#include "touchline/signing.hpp"

#include <sodium.h>

#include <vector>

namespace touchline {

static_assert(signing_key_bytes == crypto_auth_KEYBYTES);
static_assert(signing_key_bytes == crypto_auth_BYTES);

namespace {

using sealed_bytes = std::vector<unsigned char>;

sealed_bytes to_sealed_bytes(std::string_view text) {
  return {text.begin(), text.end()};
}

sealed_bytes sealing_key(const signing_key& key, std::string_view purpose) {
  static_assert(crypto_auth_BYTES == crypto_secretbox_KEYBYTES);
  return to_sealed_bytes(key.sign("touchline sealing key 1", purpose));
}

std::string with_purpose(std::string_view purpose, std::string_view content) {
  std::string result{purpose};
  result += '\0';
  return result += content;
}

constexpr int base64_variant = sodium_base64_VARIANT_URLSAFE_NO_PADDING;

} // namespace

std::string signing_key::sign(std::string_view purpose, std::string_view content) const {
  auto signed_text = with_purpose(purpose, content);
  std::string result(crypto_auth_BYTES, '\0');
  crypto_auth(reinterpret_cast<unsigned char*>(result.data()),
              reinterpret_cast<const unsigned char*>(signed_text.data()), signed_text.size(),
              bytes_.data());
  return result;
}

bool signing_key::verify(std::string_view purpose, std::string_view content,
                         std::string_view signature, size_t bytes) const {
  auto expected = sign(purpose, content);
  return bytes >= min_signature_bytes && bytes <= expected.size() && signature.size() == bytes
         && sodium_memcmp(expected.data(), signature.data(), bytes) == 0;
}

std::string signing_key::seal(std::string_view purpose, std::string_view content) const {
  // The nonce is a signature of the content, so different contents never share one.
  const auto nonce = sign(purpose, content).substr(0, crypto_secretbox_NONCEBYTES);
  sealed_bytes box(content.size() + crypto_secretbox_MACBYTES);
  crypto_secretbox_easy(box.data(), to_sealed_bytes(content).data(), content.size(),
                        to_sealed_bytes(nonce).data(), sealing_key(*this, purpose).data());
  return to_base64(nonce + std::string{box.begin(), box.end()});
}

std::optional<std::string> signing_key::unseal(std::string_view purpose,
                                               std::string_view text) const {
  const auto all = to_sealed_bytes(from_base64(text).value_or(std::string{}));
  if (all.size() <= crypto_secretbox_NONCEBYTES + crypto_secretbox_MACBYTES)
    return std::nullopt;
  const auto box_size = all.size() - crypto_secretbox_NONCEBYTES;
  sealed_bytes content(box_size - crypto_secretbox_MACBYTES);
  if (crypto_secretbox_open_easy(content.data(), &all[crypto_secretbox_NONCEBYTES], box_size,
                                 all.data(), sealing_key(*this, purpose).data())
      != 0)
    return std::nullopt;
  return std::string{content.begin(), content.end()};
}

std::string to_base64(std::string_view bytes) {
  std::string result(sodium_base64_ENCODED_LEN(bytes.size(), base64_variant), '\0');
  sodium_bin2base64(result.data(), result.size(),
                    reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(),
                    base64_variant);
  result.pop_back();
  return result;
}

std::optional<std::string> from_base64(std::string_view text) {
  std::string result(text.size(), '\0');
  size_t length = 0;
  if (text.empty()
      || sodium_base642bin(reinterpret_cast<unsigned char*>(result.data()), result.size(),
                           text.data(), text.size(), nullptr, &length, nullptr, base64_variant)
           != 0)
    return std::nullopt;
  result.resize(length);
  return to_base64(result) == text ? std::optional{result} : std::nullopt;
}

std::string random_hex(size_t bytes) {
  std::vector<unsigned char> drawn(bytes);
  randombytes_buf(drawn.data(), drawn.size());
  std::string result(2 * bytes + 1, '\0');
  sodium_bin2hex(result.data(), result.size(), drawn.data(), drawn.size());
  result.pop_back();
  return result;
}

} // namespace touchline
