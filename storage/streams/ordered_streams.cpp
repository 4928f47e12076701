// The part of `ordered_store` that reads entities' snapshots, records and ids, archived or not.
#include "storage/archive/archive_planner.hpp"
#include "storage/archive/archive_reader.hpp"
#include "storage/archive/compression.hpp"
#include "storage/limits.hpp"
#include "storage/streams/ordered_store.hpp"
#include "storage/streams/record_facts.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

namespace touchline::storage {

result<std::optional<snapshot>> ordered_store::read_snapshot(std::string_view address) const {
  auto payload = get(table::snapshots, key_buffer{address}.view());
  if (!payload)
    return tl::make_unexpected(std::move(payload.error()));
  if (!*payload)
    return std::nullopt;
  if ((*payload)->size() < position_bytes)
    return damaged(table::snapshots, address, "is too short");
  const auto position = read_big_endian(**payload);
  (*payload)->erase(0, position_bytes);
  if ((position & compressed_snapshot_bit) == 0)
    return snapshot{position, std::move(**payload)};
  auto bytes = decompress(**payload, max_value_bytes);
  if (!bytes)
    return damaged(table::snapshots, address, "cannot be decompressed");
  return snapshot{position & ~compressed_snapshot_bit, std::move(*bytes)};
}

result<read_progress> ordered_store::read_stream(std::string_view address, std::uint64_t from,
                                                 const read_limits& limits,
                                                 const record_visitor& visit) const {
  return archive_reader{*this}.read_stream(address, from, limits, visit);
}

result<std::optional<std::string>> ordered_store::read_record(std::string_view address,
                                                              std::uint64_t position) const {
  const archive_reader reader{*this};
  const auto deleted = reader.deleted_up_to(address);
  if (!deleted)
    return tl::unexpected{deleted.error()};
  if (position <= *deleted)
    return std::nullopt;
  auto record = get(table::streams, key_buffer{address, position}.view());
  if (!record || *record)
    return record;
  return reader.block_with(address, position).map([position](const auto& block) {
    std::optional<std::string> found;
    if (block)
      block->visit(position, [&found](std::uint64_t, std::string_view bytes) {
        found = bytes;
        return false;
      });
    return found;
  });
}

result<std::uint64_t> ordered_store::last_position(std::string_view address) const {
  return archive_reader{*this}.last_position(address);
}

result<std::optional<std::uint64_t>> ordered_store::find_command(
  std::string_view address, std::string_view command_id) const {
  const archive_reader reader{*this};
  const key_buffer key{address, command_id};
  const auto payload = get(table::commands, key.view());
  if (!payload)
    return tl::make_unexpected(payload.error());
  if (!*payload)
    return reader.find_command(address, command_id);
  if ((*payload)->size() != position_bytes)
    return damaged(table::commands, key.view(), "has an invalid length");
  const auto position = read_big_endian(**payload);
  return reader.deleted_up_to(address).map([position](std::uint64_t deleted) {
    return deleted > 0 && position <= deleted ? std::nullopt : std::optional{position};
  });
}

result<std::vector<record_range>> ordered_store::find_flow(std::string_view id,
                                                           std::size_t limit) const {
  std::vector<record_range> found;
  const auto one_too_many = std::max(limit, limit + 1);
  auto done = find_recent_flow(id, one_too_many, found).and_then([&] {
    return archive_reader{*this}.find_flow(id, one_too_many, found);
  });
  if (!done)
    return tl::unexpected{std::move(done.error())};
  if (found.size() > limit)
    return tl::unexpected{storage_error{error_code::too_large, "the flow has more than "
                                                                 + std::to_string(limit)
                                                                 + " steps, too many to show"}};
  std::ranges::sort(found, {}, [](const auto& x) { return std::tie(x.address, x.first); });
  std::vector<record_range> merged;
  for (auto& x : found) {
    if (!merged.empty() && merged.back().address == x.address && merged.back().last + 1 >= x.first)
      merged.back().last = std::max(merged.back().last, x.last);
    else
      merged.push_back(std::move(x));
  }
  return merged;
}

result<void> ordered_store::find_recent_flow(std::string_view id, std::size_t limit,
                                             std::vector<record_range>& out) const {
  // In pieces, so that no read keeps the map from growing for long.
  for (std::string after; out.size() < limit;) {
    std::size_t visited = 0;
    auto done = read_stream_rows(std::string{after}, [&](auto key, std::string_view record) {
      if (facts_of(record).flow == id) {
        const auto [address, suffix] = split_key(key);
        out.push_back({std::string{address}, read_big_endian(suffix), read_big_endian(suffix)});
      }
      after = key;
      return ++visited < max_visited_keys && out.size() < limit;
    });
    if (!done || visited < max_visited_keys)
      return done;
  }
  return {};
}

result<void> ordered_store::read_stream_rows(std::string_view after,
                                             const stream_row_visitor& visit) const {
  return scan(table::streams, scan_step::from(after),
              [&](std::string_view key, std::string_view value) -> result<scan_step> {
                return payload_of(table::streams, key, value).map([&](std::string_view record) {
                  return key == after || visit(key, record) ? scan_step::next() : scan_step::stop();
                });
              });
}

result<std::optional<tombstone>> ordered_store::read_tombstone(std::string_view address) const {
  auto stored = get(table::tombstones, key_buffer{address}.view());
  if (!stored)
    return tl::unexpected{std::move(stored.error())};
  const auto& payload = *stored;
  if (!payload)
    return std::nullopt;
  if (payload->size() < position_bytes)
    return damaged(table::tombstones, address, "is too short");
  return tombstone{std::string{address}, read_big_endian(*payload),
                   payload->substr(position_bytes)};
}

result<std::vector<tombstone>> ordered_store::tombstones(std::string_view after,
                                                         std::size_t limit) const {
  std::vector<tombstone> found;
  return list(table::tombstones, after, limit,
              [&found](std::string_view key, std::string_view payload) {
                if (payload.size() < position_bytes)
                  return false;
                found.push_back({std::string{key}, read_big_endian(payload),
                                 std::string{payload.substr(position_bytes)}});
                return true;
              })
    .map([&found] { return std::move(found); });
}

result<archive_step> ordered_store::plan_archiving(const archive_request& request) const {
  return archive_planner{*this, request}.plan();
}

result<std::vector<std::string>> ordered_store::addresses(std::string_view prefix,
                                                          std::string_view after,
                                                          std::size_t limit) const {
  return archive_reader{*this}.addresses(prefix, after, limit);
}

} // namespace touchline::storage
