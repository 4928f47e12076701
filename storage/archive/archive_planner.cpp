#include "storage/archive/archive_planner.hpp"

#include <utility>

namespace touchline::storage {

namespace {

/// Addresses that are listed at a time.
constexpr std::size_t listed_addresses = 256;

/// A step takes no further block once it has read or written this many bytes, or so many for
/// each of `archive_options::step_operations` if that is more.
constexpr std::size_t max_step_bytes = std::size_t{2} << 20;
constexpr std::size_t step_bytes_per_operation = 256;

/// New records are merged into an entity's last block at once if they are this part of its size.
constexpr std::size_t merged_fraction = 4;

/// Smaller snapshots gain nothing from compression.
constexpr std::size_t min_compressed_snapshot_bytes = 256;

/// A record that seems to be this far in the future was written by a clock that was wrong.
constexpr std::int64_t max_clock_error_ms = 86'400'000;

} // namespace

result<archive_step> archive_planner::plan() {
  const auto is_expiring = request_.cursor.starts_with(expiry_cursor);
  const auto after = request_.cursor.empty() ? std::string{} : request_.cursor.substr(1);
  auto finished = request_.rewrite ? plan_rewrite(*request_.rewrite)
                  : is_expiring    ? plan_expiry(after)
                                   : plan_entities(after);
  if (!finished)
    return tl::unexpected{std::move(finished.error())};
  if (flows_.has_changed_counts()) {
    auto counts = from_.get(table::index, count_row_key(request_.owner));
    if (!counts)
      return tl::unexpected{std::move(counts.error())};
    flows_.write_counts(request_.owner, counts->value_or(""), out_.batch);
  }
  out_.at_end = *finished;
  if (*finished && !is_expiring && request_.expires_ids && request_.options.keep_ids_ms > 0) {
    out_.at_end = false;
    out_.next_cursor = expiry_cursor;
  }
  return std::move(out_);
}

/// True if it came to the last entity.
result<bool> archive_planner::plan_entities(std::string after) {
  for (std::size_t visited = 0; visited < max_visited_keys; visited += listed_addresses) {
    auto addresses = from_.names(table::streams, {}, after, listed_addresses);
    if (!addresses)
      return tl::unexpected{std::move(addresses.error())};
    for (auto& address : *addresses) {
      auto left = !request_.filter(address) ? work::finished
                  : is_full()               ? work::unfinished
                                            : plan_entity(address);
      if (auto forgiven = left ? result<void>{} : forgive_damage(left.error()); !forgiven)
        return tl::unexpected{std::move(forgiven.error())};
      if (left == work::unfinished) {
        out_.next_cursor = entities_cursor + after;
        return false;
      }
      after = std::move(address);
    }
    if (addresses->size() < listed_addresses)
      return true;
  }
  out_.next_cursor = entities_cursor + after;
  return false;
}

result<archive_planner::work> archive_planner::plan_entity(const std::string& address) {
  const auto deleted = reader_.deleted_up_to(address);
  const auto last = reader_.last_unarchived(address);
  if (!deleted || !last)
    return tl::unexpected{!deleted ? deleted.error() : last.error()};
  if (*deleted > 0) {
    // The record that deleted the entity is the last of its rows to go.
    auto ending = from_.get(table::streams, key_buffer{address, *deleted}.view());
    if (!ending)
      return tl::unexpected{std::move(ending.error())};
    if (ending->has_value())
      return erase_deleted(address, *deleted);
  }
  auto stored = from_.get(table::streams, key_buffer{address, *last}.view());
  if (!stored)
    return tl::unexpected{std::move(stored.error())};
  const auto& record = *stored;
  if (!record)
    return work::finished;
  const auto facts = facts_of(*record);
  return facts.ends_entity ? put_tombstone(address, *last, *record)
                           : archive_records(address, *last, facts.handled_ms);
}

result<archive_planner::work> archive_planner::archive_records(const std::string& address,
                                                               std::uint64_t last,
                                                               std::int64_t last_ms) {
  const auto& options = request_.options;
  auto block = open_block(address);
  if (!block)
    return tl::unexpected{std::move(block.error())};
  while (block->next() <= last) {
    if (is_full())
      return work::unfinished;
    const auto first = block->next();
    const auto old_bytes = block->size_bytes();
    const auto newest_ms = fill_block(address, *block, last);
    if (!newest_ms)
      return tl::unexpected{newest_ms.error()};
    const auto is_complete = block->size_bytes() >= options.block_bytes;
    const auto is_worth_writing
      = is_complete || block->size_bytes() - old_bytes >= old_bytes / merged_fraction;
    const auto is_due
      = (is_complete && is_older(*newest_ms, options.after_ms * busy_archive_factor))
        || is_older(last_ms, options.after_ms * (is_worth_writing ? 1 : merge_archive_factor));
    if (!is_due || block->next() == first) {
      out_.is_pending = true;
      return work::finished;
    }
    if (auto moved = move_records(address, *block, first); !moved)
      return tl::unexpected{std::move(moved.error())};
    *block = record_block{block->next()};
  }
  return compress_snapshot(address).map([] { return work::finished; });
}

/// The entity's last block if it has room, else an empty one after it.
result<record_block> archive_planner::open_block(const std::string& address) {
  const auto deleted = reader_.deleted_up_to(address);
  const auto last = reader_.last_block(address);
  if (!deleted || !last)
    return tl::unexpected{!deleted ? deleted.error() : last.error()};
  const auto& head = *last;
  if (!head || head->size_bytes >= request_.options.block_bytes)
    return record_block{(head ? head->last : *deleted) + 1};
  return reader_.block_with(address, head->last).map([&head](auto block) {
    return std::move(block).value_or(record_block{head->last + 1});
  });
}

/// Adds records up to `last` while there is room. Returns when the newest of them was handled.
result<std::int64_t> archive_planner::fill_block(const std::string& address, record_block& block,
                                                 std::uint64_t last) {
  std::int64_t newest_ms = 0;
  return reader_
    .read_range(address, block.next(), last,
                [&](std::uint64_t position, std::string_view record) {
                  block.add(record);
                  const auto has_room = block.size_bytes() < request_.options.block_bytes;
                  if (!has_room || position == last)
                    newest_ms = facts_of(record).handled_ms;
                  return has_room;
                })
    .map([&newest_ms] { return newest_ms; });
}

/// Writes a block, and replaces the rows of its records from `first` on by id rows.
result<void> archive_planner::move_records(const std::string& address, const record_block& block,
                                           std::uint64_t first) {
  auto indexed = read_entity_row(address);
  if (!indexed)
    return tl::unexpected{std::move(indexed.error())};
  // An earlier block of this step may have written the row, which the store does not show yet.
  auto has_entity_row
    = indexed->value_or(indexed_records{}).oldest_ms.has_value() || indexed_address_ == address;
  indexed_address_ = address;
  auto& batch = out_.batch;
  key_set ids;
  block.visit(first, [&](std::uint64_t position, std::string_view record) {
    const auto facts = facts_of(record);
    if (!std::exchange(has_entity_row, true))
      batch.put_row(table::index, entity_row_key(address),
                    indexed_records{position, facts.handled_ms}.encode());
    add_id_rows(address, position, facts, ids);
    batch.erase_row(table::streams, key_buffer{address, position}.view());
    // A deferred command's row may be rewritten at any moment, so it goes with the answer.
    if (!facts.command.empty() && !facts.is_deferred)
      batch.erase_row(table::commands, key_buffer{address, facts.command}.view());
    for (const auto id : facts.late_commands)
      batch.erase_row(table::commands, key_buffer{address, id}.view());
    return true;
  });
  for (const auto& key : ids)
    batch.put_row(table::index, key, {});
  batch.put_row(table::archive, key_buffer{address, block.first()}.view(), block.encode());
  flows_.add(address, block, first, batch);
  id_rows_ += ids.size();
  read_bytes_ += block.size_bytes();
  out_.records += block.next() - first;
  return {};
}

/// If the entity writes a newer snapshot first, this older one replaces it. That costs its next
/// activation some records to replay, and loses nothing.
result<void> archive_planner::compress_snapshot(const std::string& address) {
  return from_.get(table::snapshots, address).map([&](const auto& payload) {
    if (payload && payload->size() >= min_compressed_snapshot_bytes
        && (read_big_endian(*payload) & compressed_snapshot_bit) == 0)
      out_.batch.put_compressed_snapshot(address, read_big_endian(*payload),
                                         std::string_view{*payload}.substr(position_bytes));
  });
}

result<std::optional<indexed_records>> archive_planner::read_entity_row(
  const std::string& address) const {
  return from_.get(table::index, entity_row_key(address)).map([](const auto& payload) {
    return payload ? indexed_records::decode(*payload) : std::nullopt;
  });
}

void archive_planner::add_id_rows(const std::string& address, std::uint64_t position,
                                  const record_facts& facts, key_set& out) const {
  const auto add = [&](std::string_view id) {
    if (!id.empty())
      out.insert(id_row_key(id, address, position, request_.owner));
  };
  add(facts.flow);
  if (facts.command != facts.flow)
    add(facts.command);
  for (const auto id : facts.late_commands)
    add(id);
}

/// One damaged entity must not keep all others from being archived.
result<void> archive_planner::forgive_damage(const storage_error& error) {
  if (error.code != error_code::damaged)
    return tl::unexpected{error};
  out_.damage.push_back(error);
  return {};
}

bool archive_planner::is_older(std::int64_t handled_ms, std::int64_t age_ms) const noexcept {
  return request_.everything || handled_ms <= request_.now_ms - age_ms
         || handled_ms > request_.now_ms + max_clock_error_ms;
}

bool archive_planner::is_full() const noexcept {
  const auto max_bytes
    = std::max(max_step_bytes, request_.options.step_operations * step_bytes_per_operation);
  return out_.batch.operations().size() >= request_.options.step_operations
         || id_rows_ >= request_.options.step_id_rows || read_bytes_ >= max_bytes
         || out_.batch.size_bytes() >= max_bytes;
}

} // namespace touchline::storage
