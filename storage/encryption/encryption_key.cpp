#include "storage/encryption/encryption_key.hpp"

#include <sodium.h>

#include <cstdlib>

namespace touchline::storage {

encryption_key::encryption_key() {
  // It fails only if it cannot take a mutex. Without it, libsodium is not thread safe.
  if (sodium_init() < 0)
    std::abort();
}

encryption_key::~encryption_key() {
  sodium_memzero(bytes_.data(), bytes_.size());
}

encryption_key encryption_key::generate() {
  encryption_key out;
  randombytes_buf(out.bytes_.data(), bytes);
  return out;
}

std::optional<encryption_key> encryption_key::from_hex(std::string_view digits) {
  encryption_key out;
  if (digits.size() != 2 * bytes
      || sodium_hex2bin(out.bytes_.data(), bytes, digits.data(), digits.size(), nullptr, nullptr,
                        nullptr)
           != 0)
    return std::nullopt;
  return out;
}

std::string encryption_key::to_hex() const {
  std::string out(2 * bytes + 1, '\0');
  sodium_bin2hex(out.data(), out.size(), bytes_.data(), bytes);
  out.pop_back();
  return out;
}

std::string encryption_key::id() const {
  return derive("key id").to_hex().substr(0, id_digits);
}

encryption_key encryption_key::derive(std::string_view purpose) const {
  encryption_key out;
  crypto_generichash(out.bytes_.data(), bytes,
                     reinterpret_cast<const unsigned char*>(purpose.data()), purpose.size(),
                     bytes_.data(), bytes);
  return out;
}

const encryption_key* store_keys::find(std::string_view id) const {
  if (current && current->id() == id)
    return &*current;
  for (const auto& key : old)
    if (key.id() == id)
      return &key;
  return nullptr;
}

} // namespace touchline::storage
