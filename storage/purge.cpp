#include "storage/purge.hpp"

#include <chrono>
#include <thread>
#include <utility>

namespace touchline::storage {

namespace {

result<compaction_statistics> wait_for_compaction(const compactor& compaction,
                                                  const std::function<bool()>& stop) {
  constexpr std::chrono::milliseconds poll_interval{10};
  for (; !stop || !stop(); std::this_thread::sleep_for(poll_interval))
    if (auto facts = compaction.statistics(); !facts.is_running)
      return facts;
  return tl::make_unexpected(storage_error{error_code::closed, "the purge was interrupted"});
}

} // namespace

result<void> purge(lmdb_store& store, const std::function<bool()>& stop) {
  auto& compaction = store.compaction();
  // A compaction that began before the logs were scrubbed does not count.
  const auto before
    = store.scrub_logs().and_then([&] { return wait_for_compaction(compaction, stop); });
  if (!before)
    return tl::make_unexpected(before.error());
  compaction.start();
  auto after = wait_for_compaction(compaction, stop);
  if (!after)
    return tl::make_unexpected(std::move(after.error()));
  if (after->runs > before->runs)
    return {};
  return tl::make_unexpected(compaction.last_error().value_or(
    storage_error{error_code::disk_full, "the compaction was abandoned because commands needed "
                                         "the disk space; free some space and try again"}));
}

result<std::vector<std::uint64_t>> lmdb_store::staged_pieces(std::string_view group) const {
  std::vector<std::uint64_t> numbers;
  const key_buffer first{group, std::uint64_t{0}};
  const auto visit = [&](std::string_view key, std::string_view) -> result<scan_step> {
    const auto parts = split_key(key);
    if (parts.name != group || parts.suffix.size() != position_bytes)
      return scan_step::stop();
    numbers.push_back(read_big_endian(parts.suffix));
    return scan_step::next();
  };
  return scan(table::staged, scan_step::from(first.view()), visit).map([&numbers] {
    return std::move(numbers);
  });
}

/// The record that deleted an entity is never archived, and is the last of its rows to go.
result<std::vector<std::string>> lmdb_store::deleted_with_records(
  const address_filter& filter) const {
  std::vector<std::pair<std::string, std::uint64_t>> oldest_rows;
  std::string next;
  const auto visit = [&](std::string_view key, std::string_view) -> result<scan_step> {
    const auto parts = split_key(key);
    if (filter(parts.name) && parts.suffix.size() == position_bytes)
      oldest_rows.emplace_back(parts.name, read_big_endian(parts.suffix));
    next.assign(parts.name).push_back('\1');
    return scan_step::from(next);
  };
  if (auto listed = scan(table::streams, scan_step::from({}), visit); !listed)
    return tl::make_unexpected(std::move(listed.error()));
  std::vector<std::string> addresses;
  for (auto& [address, position] : oldest_rows) {
    const auto found = read_tombstone(address);
    if (!found)
      return tl::make_unexpected(found.error());
    if (const auto& stone = *found; stone && position <= stone->position)
      addresses.push_back(std::move(address));
  }
  return addresses;
}

} // namespace touchline::storage
