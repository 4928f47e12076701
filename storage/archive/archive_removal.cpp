// The parts of `archive_planner` that remove things: deleted entities, and ids that have expired.
#include "storage/archive/archive_planner.hpp"

#include <utility>

namespace touchline::storage {

namespace {

std::string rows_of(const std::string& address) {
  return address + '\0';
}

} // namespace

// -- deleted entities ---------------------------------------------------------

/// From this batch on, no read finds the entity's records. Their rows are erased by later steps.
result<archive_planner::work> archive_planner::put_tombstone(const std::string& address,
                                                             std::uint64_t position,
                                                             std::string_view record) {
  // The stream is also the outbox, so it stays until every message in it has been acknowledged.
  auto mark = from_.get(table::outbox, address);
  if (!mark)
    return tl::unexpected{std::move(mark.error())};
  if (mark->has_value()) {
    out_.is_pending = true;
    return work::finished;
  }
  auto left = erase_rows(table::dead_letters, address + '@', [&](std::string_view id, auto) {
    const auto is_own = id.rfind('@') == address.size();
    if (is_own)
      out_.dropped_letters.emplace_back(id);
    return is_own;
  });
  if (left != work::finished)
    return left;
  out_.batch.put_tombstone(address, position, without_content(record));
  out_.batch.erase_row(table::snapshots, address);
  out_.batch.clear_deadline(address);
  out_.deleted.push_back(address);
  out_.is_pending = true;
  return work::finished;
}

/// Records after `deleted` belong to an entity that was loaded at the same address, and stay.
result<archive_planner::work> archive_planner::erase_deleted(const std::string& address,
                                                             std::uint64_t deleted) {
  auto left = erase_deleted_blocks(address, deleted);
  if (left == work::finished)
    left = erase_rows(table::commands, rows_of(address), [deleted](auto, std::string_view payload) {
      return payload.size() != position_bytes || read_big_endian(payload) <= deleted;
    });
  if (left != work::finished)
    return left;
  out_.batch.erase_row(table::index, entity_row_key(address));
  return erase_rows(table::streams, rows_of(address), [&](std::string_view key, auto) {
    const auto is_deleted = read_big_endian(split_key(key).suffix) <= deleted;
    out_.is_pending = out_.is_pending || !is_deleted;
    return is_deleted;
  });
}

result<archive_planner::work> archive_planner::erase_deleted_blocks(const std::string& address,
                                                                    std::uint64_t deleted) {
  auto head = reader_.last_block(address);
  if (!head)
    return tl::unexpected{std::move(head.error())};
  for (auto position = std::min(head->value_or(block_head{}).last, deleted); position > 0;) {
    if (is_full())
      return work::unfinished;
    auto stored = reader_.block_with(address, position);
    if (!stored)
      return tl::unexpected{std::move(stored.error())};
    const auto& block = *stored;
    if (!block)
      break;
    key_set ids;
    block->visit(0, [&](std::uint64_t at, std::string_view record) {
      add_id_rows(address, at, facts_of(record), ids);
      return true;
    });
    erase_id_rows(ids);
    flows_.remove(address, *block, out_.batch);
    out_.batch.erase_row(table::archive, key_buffer{address, block->first()}.view());
    read_bytes_ += block->size_bytes();
    position = block->first() - 1;
  }
  return work::finished;
}

/// Erases the rows that begin with `prefix` and that `is_erased(key, payload)` chooses.
result<archive_planner::work> archive_planner::erase_rows(
  table where, const std::string& prefix,
  const std::function<bool(std::string_view, std::string_view)>& is_erased) {
  auto left = work::finished;
  return from_
    .scan(where, step::from(prefix),
          [&](std::string_view key, std::string_view value) -> result<step> {
            if (!key.starts_with(prefix))
              return step::stop();
            if (is_full()) {
              left = work::unfinished;
              return step::stop();
            }
            if (is_erased(key, open_value(where, key, value).value_or("")))
              out_.batch.erase_row(where, key);
            return step::next();
          })
    .map([&left] { return left; });
}

void archive_planner::erase_id_rows(const key_set& keys) {
  for (const auto& key : keys)
    out_.batch.erase_row(table::index, key);
  id_rows_ += keys.size();
}

// -- ids that have expired ----------------------------------------------------

/// True if it came to the last entity. `after` is the key of an entity row.
result<bool> archive_planner::plan_expiry(std::string after) {
  const auto prefix = entity_row_prefix();
  const auto cutoff_ms = request_.now_ms - request_.options.keep_ids_ms;
  for (std::size_t visited = 0; visited < max_visited_keys && !is_full(); ++visited) {
    std::string key;
    indexed_records indexed;
    auto listed = from_.list(table::index, after.empty() ? prefix : after, 1,
                             [&](std::string_view found, std::string_view payload) {
                               key = found;
                               indexed = indexed_records::decode(payload).value_or(indexed);
                               return true;
                             });
    if (!listed)
      return tl::unexpected{std::move(listed.error())};
    if (!key.starts_with(prefix))
      return true;
    const std::string address{owner_of_index_row(key)};
    if (indexed.oldest_ms && *indexed.oldest_ms < cutoff_ms && request_.filter(address)) {
      const auto left = expire_ids(address, indexed);
      if (auto forgiven = left ? result<void>{} : forgive_damage(left.error()); !forgiven)
        return tl::unexpected{std::move(forgiven.error())};
      if (left == work::unfinished)
        break;
    }
    after = std::move(key);
  }
  out_.next_cursor = expiry_cursor + after;
  return false;
}

result<archive_planner::work> archive_planner::expire_ids(const std::string& address,
                                                          indexed_records indexed) {
  const auto head = reader_.last_block(address);
  if (!head)
    return tl::unexpected{head.error()};
  const auto cutoff_ms = request_.now_ms - request_.options.keep_ids_ms;
  auto left = work::finished;
  key_set expired;
  key_set kept;
  indexed.oldest_ms.reset();
  auto done = reader_.read_range(
    address, indexed.first, head->value_or(block_head{}).last,
    [&](std::uint64_t position, std::string_view record) {
      const auto facts = facts_of(record);
      const auto has_room = expired.size() + id_rows_ < request_.options.step_id_rows;
      if (!indexed.oldest_ms && facts.latest_ms() < cutoff_ms && has_room) {
        add_id_rows(address, position, facts, expired);
        indexed.first = position + 1;
        return true;
      }
      if (!indexed.oldest_ms) {
        indexed.oldest_ms = facts.latest_ms();
        left = facts.latest_ms() < cutoff_ms ? work::unfinished : work::finished;
      }
      // Later records of the same window may share a row with an expired one.
      add_id_rows(address, position, facts, kept);
      return (position + 1) % index_window != 0;
    });
  if (!done)
    return tl::unexpected{std::move(done.error())};
  std::erase_if(expired, [&kept](const auto& key) { return kept.contains(key); });
  erase_id_rows(expired);
  out_.batch.put_row(table::index, entity_row_key(address), indexed.encode());
  return left;
}

} // namespace touchline::storage
