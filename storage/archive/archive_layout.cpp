#include "storage/archive/archive_layout.hpp"

#include "storage/archive/compression.hpp"
#include "storage/limits.hpp"
#include "storage/varint.hpp"

#include <xxhash.h>

namespace touchline::storage {

namespace {

constexpr char id_row_tag = 'i';
constexpr char entity_row_tag = 'e';

std::string big_endian_text(std::uint64_t number) {
  const auto bytes = to_big_endian(number);
  return {bytes.data(), bytes.size()};
}

std::string hash_text(std::string_view text) {
  return big_endian_text(index_hash(text)).substr(position_bytes - index_hash_bytes);
}

} // namespace

std::optional<record_block> record_block::decode(std::uint64_t first, std::string_view payload) {
  auto bytes = payload.size() > position_bytes
                 ? decompress(payload.substr(position_bytes), max_block_bytes)
                 : std::nullopt;
  if (!bytes)
    return std::nullopt;
  record_block block{first};
  for (std::string_view rest = *bytes; !rest.empty(); ++block.next_)
    if (!take_bytes(rest, take_varint(rest)))
      return std::nullopt;
  if (block.next_ != read_big_endian(payload) + 1)
    return std::nullopt;
  block.bytes_ = std::move(*bytes);
  return block;
}

std::string record_block::encode() const {
  return big_endian_text(next_ - 1) + compress(bytes_);
}

void record_block::add(std::string_view record) {
  add_varint(bytes_, record.size());
  bytes_ += record;
  ++next_;
}

bool record_block::visit(
  std::uint64_t from, const std::function<bool(std::uint64_t, std::string_view)>& visitor) const {
  std::string_view rest = bytes_;
  for (auto position = first_; position < next_; ++position) {
    const auto record = take_bytes(rest, take_varint(rest)).value_or("");
    if (position >= from && !visitor(position, record))
      return false;
  }
  return true;
}

std::optional<block_head> head_of_block(std::string_view key, std::string_view payload) noexcept {
  const auto first = split_key(key).suffix;
  if (first.size() != position_bytes || payload.size() <= position_bytes)
    return std::nullopt;
  const auto size = original_size(payload.substr(position_bytes));
  if (!size || read_big_endian(payload) < read_big_endian(first))
    return std::nullopt;
  return block_head{read_big_endian(first), read_big_endian(payload), *size};
}

std::uint32_t index_hash(std::string_view text) noexcept {
  return static_cast<std::uint32_t>(XXH3_64bits(text.data(), text.size()));
}

std::string id_row_prefix(std::string_view id) {
  return id_row_tag + hash_text(id);
}

std::string id_row_prefix(std::string_view id, std::string_view address) {
  return id_row_prefix(id) + hash_text(address);
}

std::string id_row_key(std::string_view id, std::string_view address, std::uint64_t position,
                       std::string_view owner) {
  auto key = id_row_prefix(id, address);
  add_varint(key, position / index_window);
  return key.append(owner);
}

std::optional<id_row> read_id_row(std::string_view key) noexcept {
  constexpr auto head_bytes = 1 + 2 * index_hash_bytes;
  if (key.size() <= head_bytes || key.front() != id_row_tag)
    return std::nullopt;
  auto rest = key.substr(head_bytes);
  const auto window = take_varint(rest);
  if (!window || rest.size() != index_owner_bytes)
    return std::nullopt;
  return id_row{key.substr(1 + index_hash_bytes, index_hash_bytes), *window * index_window};
}

std::string entity_row_prefix(std::string_view address_hash) {
  return entity_row_tag + std::string{address_hash};
}

std::string entity_row_key(std::string_view address) {
  return entity_row_prefix(hash_text(address)).append(address);
}

std::string indexed_records::encode() const {
  return big_endian_text(first)
         + (oldest_ms ? big_endian_text(static_cast<std::uint64_t>(*oldest_ms)) : "");
}

std::optional<indexed_records> indexed_records::decode(std::string_view payload) noexcept {
  if (payload.size() == position_bytes)
    return indexed_records{read_big_endian(payload), std::nullopt};
  if (payload.size() != 2 * position_bytes)
    return std::nullopt;
  return indexed_records{read_big_endian(payload), static_cast<std::int64_t>(read_big_endian(
                                                     payload.substr(position_bytes)))};
}

std::string_view owner_of_index_row(std::string_view key) noexcept {
  if (read_id_row(key))
    return key.substr(key.size() - index_owner_bytes);
  if (key.size() > 1 + index_hash_bytes && key.front() == entity_row_tag)
    return key.substr(1 + index_hash_bytes);
  if (key.starts_with(count_row_tag) && key.size() == 1 + index_owner_bytes)
    return key.substr(1);
  if ((key.starts_with(beginnings_row_tag) || key.starts_with(set_aside_row_tag))
      && key.size() > block_row_head_bytes)
    return key.substr(block_row_head_bytes);
  return {};
}

} // namespace touchline::storage
