#include "storage/streams/content_sums.hpp"

#include "storage/archive/archive_layout.hpp"

#include <algorithm>
#include <utility>

namespace touchline::storage {

namespace {

/// Of a whole value: over its table, its key and its payload.
std::uint64_t checksum_in(std::string_view value) noexcept {
  return value.size() < value_header_bytes ? 0 : read_big_endian(value.substr(1));
}

} // namespace

content_sums::content_sums(group_function group_of, std::size_t groups)
  : group_of_(std::move(group_of)),
    pending_(groups),
    committed_(groups),
    shown_(groups) {}

std::uint64_t* content_sums::sum_of(table where, std::string_view key) noexcept {
  if (std::ranges::find(content_tables, where) == content_tables.end())
    return nullptr;
  return &pending_[group_of_(where == table::index ? owner_of_index_row(key)
                                                   : split_key(key).name)];
}

void content_sums::add(table where, std::string_view key, std::string_view value) noexcept {
  if (auto* sum = sum_of(where, key))
    *sum += checksum_in(value);
}

void content_sums::remove(table where, std::string_view key, std::string_view value) noexcept {
  if (auto* sum = sum_of(where, key))
    *sum -= checksum_in(value);
}

void content_sums::commit() noexcept {
  committed_ = pending_;
  std::ranges::copy(committed_, shown_.begin());
}

std::string content_sums::encode(std::uint64_t transaction) const {
  std::string out;
  auto put = [&out](std::uint64_t number) {
    const auto bytes = to_big_endian(number);
    out.append(bytes.data(), bytes.size());
  };
  put(transaction);
  for (const auto sum : pending_)
    put(sum);
  return out;
}

std::string content_sums::renumbered(std::string_view row, std::uint64_t from, std::uint64_t to) {
  if (row.size() < position_bytes || read_big_endian(row) != from)
    return {};
  const auto number = to_big_endian(to);
  return std::string{number.data(), number.size()}.append(row.substr(position_bytes));
}

bool content_sums::decode(std::string_view row, std::uint64_t transaction) noexcept {
  if (row.size() != position_bytes * (1 + pending_.size()) || read_big_endian(row) != transaction)
    return false;
  for (std::size_t i = 0; i < pending_.size(); ++i)
    pending_[i] = read_big_endian(row.substr(position_bytes * (1 + i)));
  commit();
  return true;
}

} // namespace touchline::storage
