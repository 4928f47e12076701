#include "storage/encryption/aes_gcm.hpp"

#include <openssl/evp.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <cstdlib>

namespace touchline::storage {

static_assert(encryption_key::bytes == crypto_aead_aes256gcm_KEYBYTES);
static_assert(aes_gcm::nonce_bytes == crypto_aead_aes256gcm_NPUBBYTES);
static_assert(aes_gcm::tag_bytes == crypto_aead_aes256gcm_ABYTES);

namespace {

const unsigned char* as_unsigned(const char* bytes) noexcept {
  return reinterpret_cast<const unsigned char*>(bytes);
}

unsigned char* as_unsigned(char* bytes) noexcept {
  return reinterpret_cast<unsigned char*>(bytes);
}

const unsigned char* start_of(std::string_view bytes) noexcept {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}

/// Encryption writes `tag`, and decryption checks it.
bool run_openssl(bool encrypts, const encryption_key& key, const char* nonce,
                 std::string_view context, std::string_view in, char* out, char* tag) {
  const std::unique_ptr<EVP_CIPHER_CTX, decltype(&EVP_CIPHER_CTX_free)> state{EVP_CIPHER_CTX_new(),
                                                                              EVP_CIPHER_CTX_free};
  int written = 0;
  const auto add = [&](std::string_view bytes, char* to) {
    return bytes.empty()
           || EVP_CipherUpdate(state.get(), as_unsigned(to), &written, start_of(bytes),
                               static_cast<int>(bytes.size()))
                == 1;
  };
  const auto move_tag = [&](int direction) {
    return EVP_CIPHER_CTX_ctrl(state.get(), direction, aes_gcm::tag_bytes, tag) == 1;
  };
  // This fails only without memory, which must not be taken for damaged data.
  if (!state
      || EVP_CipherInit_ex(state.get(), EVP_aes_256_gcm(), nullptr, key.data(), as_unsigned(nonce),
                           encrypts ? 1 : 0)
           != 1)
    std::abort();
  return add(context, nullptr) && add(in, out) && (encrypts || move_tag(EVP_CTRL_AEAD_SET_TAG))
         && EVP_CipherFinal_ex(state.get(), as_unsigned(out + in.size()), &written) == 1
         && (!encrypts || move_tag(EVP_CTRL_AEAD_GET_TAG));
}

} // namespace

struct aes_gcm::expanded_key {
  crypto_aead_aes256gcm_state state;
};

aes_gcm::aes_gcm(const encryption_key& key, bool is_portable) : key_(key) {
  if (is_portable || crypto_aead_aes256gcm_is_available() == 0)
    return;
  expanded_ = std::make_unique<expanded_key>();
  crypto_aead_aes256gcm_beforenm(&expanded_->state, key_.data());
}

aes_gcm::~aes_gcm() {
  if (expanded_)
    sodium_memzero(expanded_.get(), sizeof(expanded_key));
}

void aes_gcm::encrypt(const char* nonce, std::string_view context, std::string_view plain,
                      char* out) const {
  if (expanded_)
    crypto_aead_aes256gcm_encrypt_afternm(as_unsigned(out), nullptr, start_of(plain), plain.size(),
                                          start_of(context), context.size(), nullptr,
                                          as_unsigned(nonce), &expanded_->state);
  else if (!run_openssl(true, key_, nonce, context, plain, out, out + plain.size()))
    std::abort();
}

bool aes_gcm::decrypt(const char* nonce, std::string_view context, std::string_view encrypted,
                      char* out) const {
  if (encrypted.size() < tag_bytes)
    return false;
  if (expanded_)
    return crypto_aead_aes256gcm_decrypt_afternm(
             as_unsigned(out), nullptr, nullptr, start_of(encrypted), encrypted.size(),
             start_of(context), context.size(), as_unsigned(nonce), &expanded_->state)
           == 0;
  const auto text = encrypted.substr(0, encrypted.size() - tag_bytes);
  std::array<char, tag_bytes> tag{};
  std::ranges::copy(encrypted.substr(text.size()), tag.begin());
  return run_openssl(false, key_, nonce, context, text, out, tag.data());
}

} // namespace touchline::storage
