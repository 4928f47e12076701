// The part of `archive_planner` that changes the stored values of one entity in place.
#include "storage/archive/archive_planner.hpp"

#include <utility>

namespace touchline::storage {

namespace {

/// A step takes no further change once its batch has this many bytes.
constexpr std::size_t max_rewrite_bytes = std::size_t{2} << 20;

} // namespace

/// True if the entity needs no further step.
result<bool> archive_planner::plan_rewrite(const stream_rewrite& rewrite) {
  const auto& address = rewrite.address;
  const auto unarchived = reader_.last_unarchived(address);
  const auto last = reader_.last_position(address);
  const auto stored = from_.read_snapshot(address);
  if (!unarchived || !last || !stored)
    return tl::unexpected{!unarchived ? unarchived.error() : !last ? last.error() : stored.error()};
  if (rewrite.make_record && *unarchived > 0)
    return plan_entity(address).map([](work) { return false; });
  if (const auto position = rewrite.tombstone_position) {
    if (*last == 0 && *position > 0)
      out_.batch.put_tombstone(address, *position, rewrite.tombstone_record);
    else if (*last == 0 && *unarchived == 0)
      out_.batch.erase_row(table::tombstones, address);
    return true;
  }
  const auto editor = rewrite.make_editor();
  const auto& snapshot = *stored;
  if (snapshot)
    editor->begin(snapshot->bytes);
  auto done = rewrite_records(address, *editor);
  const auto is_finished = has_room_to_rewrite();
  if (done && is_finished) {
    const auto bytes = editor->edit_snapshot();
    if (bytes && snapshot && rewrite.make_record)
      out_.batch.put_compressed_snapshot(address, snapshot->position, *bytes);
    else if (bytes && snapshot)
      out_.batch.put_snapshot(address, snapshot->position, *bytes);
    done = rewrite_remains(address, *editor);
  }
  if (!done)
    return tl::unexpected{std::move(done.error())};
  const auto is_complete = is_finished && has_room_to_rewrite();
  if (rewrite.make_record && !out_.batch.empty() && *last > 0) {
    const auto record = rewrite.make_record(*last + 1);
    out_.batch.put_command(address, facts_of(record).command, *last + 1);
    out_.batch.append(address, *last + 1, record);
  }
  return is_complete;
}

bool archive_planner::has_room_to_rewrite() const noexcept {
  return out_.batch.size_bytes() < max_rewrite_bytes;
}

result<void> archive_planner::rewrite_records(const std::string& address, stream_editor& editor) {
  std::optional<storage_error> damage;
  const auto position_of
    = [](std::string_view key) { return read_big_endian(split_key(key).suffix); };
  const auto rewrite_block = [&](std::string_view key, std::string_view payload) {
    const auto block = record_block::decode(position_of(key), payload);
    if (!block) {
      damage = {error_code::damaged, describe(table::archive, key) + " is damaged"};
      return false;
    }
    record_block edited{block->first()};
    auto is_changed = false;
    block->visit(block->first(), [&](std::uint64_t position, std::string_view record) {
      const auto bytes = editor.edit_record(position, record);
      edited.add(bytes ? *bytes : record);
      is_changed = is_changed || bytes.has_value();
      return true;
    });
    if (is_changed)
      out_.batch.put_row(table::archive, key, edited.encode());
    return has_room_to_rewrite();
  };
  const auto rewrite_row = [&](std::string_view key, std::string_view record) {
    if (const auto bytes = editor.edit_record(position_of(key), record))
      out_.batch.put_row(table::streams, key, *bytes);
    return has_room_to_rewrite();
  };
  auto done = reader_.visit_rows(table::archive, address + '\0', rewrite_block);
  if (damage)
    return tl::unexpected{std::move(*damage)};
  if (!done || !has_room_to_rewrite())
    return done;
  return reader_.visit_rows(table::streams, address + '\0', rewrite_row);
}

/// The entity's tombstone and dead letters.
result<void> archive_planner::rewrite_remains(const std::string& address, stream_editor& editor) {
  const auto stored = from_.read_tombstone(address);
  if (!stored)
    return tl::unexpected{stored.error()};
  if (const auto& tombstone = *stored)
    if (const auto bytes = editor.edit_tombstone(tombstone->bytes))
      out_.batch.put_tombstone(address, tombstone->position, *bytes);
  return reader_.visit_rows(
    table::dead_letters, address + '@', [&](std::string_view id, std::string_view letter) {
      const auto is_own = id.rfind('@') == address.size();
      const auto bytes = is_own ? editor.edit_dead_letter(letter) : std::nullopt;
      if (bytes)
        out_.batch.put_dead_letter(id, *bytes);
      return has_room_to_rewrite();
    });
}

} // namespace touchline::storage
