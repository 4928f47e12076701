#include "storage/encryption/value_cipher.hpp"

#include "storage/limits.hpp"
#include "storage/little_endian.hpp"

#include <sodium.h>

#include <algorithm>
#include <utility>

namespace touchline::storage {

namespace {

/// The table's number and the row's key, to which a value is bound.
class value_context {
public:
  // Clearing all the bytes would cost more than the rest.
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-member-init)
  value_context(table where, std::string_view key) noexcept
    : size_(1 + key.copy(&bytes_[1], bytes_.size() - 1)) {
    bytes_[0] = static_cast<char>(where);
  }

  std::string_view view() const noexcept { return {bytes_.data(), size_}; }

private:
  std::array<char, 1 + max_address_bytes + 1 + max_id_bytes> bytes_;
  std::size_t size_;
};

std::string new_key_row(const encryption_key& key) {
  constexpr std::size_t salt_bytes = 16;
  std::string salt(salt_bytes, '\0');
  randombytes_buf(salt.data(), salt.size());
  return key.id() + salt;
}

} // namespace

value_cipher::value_cipher(const encryption_key& key) : value_cipher(key, new_key_row(key)) {}

value_cipher::value_cipher(const encryption_key& key, std::string row)
  : row_(std::move(row)),
    cipher_(key.derive("store " + row_)) {
  randombytes_buf(first_nonce_.data(), first_nonce_.size());
}

std::string value_cipher::key_id_in(std::string_view row) {
  return std::string{row.substr(0, encryption_key::id_digits)};
}

std::string_view value_cipher::encrypt(table where, std::string_view key, std::string_view value,
                                       std::string& buffer) const {
  buffer.resize(value.size() + overhead_bytes);
  auto* nonce = buffer.data() + value_header_bytes;
  std::ranges::copy(first_nonce_, nonce);
  write_number(nonce, number_at<std::uint64_t>({first_nonce_.data(), first_nonce_.size()})
                        + used_nonces_.fetch_add(1, std::memory_order_relaxed));
  // The plaintext's checksum would let a guess be confirmed, so it is not stored.
  cipher_.encrypt(nonce, value_context{where, key}.view(), value.substr(value_header_bytes),
                  nonce + aes_gcm::nonce_bytes);
  seal_value(where, key, buffer.data(), buffer.size());
  return buffer;
}

std::string_view value_cipher::decrypt(table where, std::string_view key, std::string_view stored,
                                       std::string& buffer) const {
  if (stored.size() < value_header_bytes + overhead_bytes)
    return {};
  buffer.resize(stored.size() - overhead_bytes);
  const auto payload = stored.substr(value_header_bytes);
  // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): a nonce has a fixed length
  if (!cipher_.decrypt(payload.data(), value_context{where, key}.view(),
                       payload.substr(aes_gcm::nonce_bytes), buffer.data() + value_header_bytes))
    return {};
  seal_value(where, key, buffer.data(), buffer.size());
  return buffer;
}

void value_cipher::encrypt(const write_batch& batch, write_batch& out) const {
  out.clear();
  std::string buffer;
  for (const auto& op : batch.operations()) {
    const auto key = batch.key(op);
    const auto value = batch.value(op);
    out.add_sealed(op.what, op.where, key,
                   value.empty() ? value : encrypt(op.where, key, value, buffer));
  }
}

std::optional<write_batch> value_cipher::decrypt(const write_batch& batch) const {
  write_batch out;
  std::string buffer;
  for (const auto& op : batch.operations()) {
    const auto value = decrypt(op.where, batch.key(op), batch.value(op), buffer);
    if (value.empty() && op.what != write_batch::operation::verb::erase)
      return std::nullopt;
    out.add_sealed(op.what, op.where, batch.key(op), value);
  }
  return out;
}

} // namespace touchline::storage
