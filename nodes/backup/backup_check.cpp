#include "nodes/backup/backup_check.hpp"

#include "nodes/backup/merged_backups.hpp"
#include "nodes/backup/restore/entity_rebuild.hpp"

namespace touchline::nodes {

namespace {

/// Adds the records of the entity that comes next to `out`.
tl::expected<void, std::string> check_entity(merged_backups& from, const std::string& address,
                                             const std::function<bool()>& stop,
                                             checked_backups& out) {
  auto entity = entity_rebuild::begin(address);
  if (!entity)
    return tl::unexpected{entity.error()};
  ++out.entities;
  for (BackupEntity part;;) {
    if (stop())
      return tl::unexpected{std::string{"The check was stopped."}};
    auto more = from.next_records(part);
    if (!more)
      return tl::unexpected{more.error()};
    if (!*more)
      return {};
    if (part.has_deleted_ms())
      if (auto taken = entity->add_tombstone({address, part.first(), part.tombstone()}); !taken)
        return taken;
    storage::write_batch commands;
    for (auto& bytes : part.record()) {
      Record record;
      if (!record.ParseFromString(bytes) || record.position() != entity->position() + 1)
        return tl::unexpected{"Record " + std::to_string(entity->position() + 1) + " of " + address
                              + " is damaged."};
      if (auto added = entity->add(record, commands); !added)
        return added;
      ++out.records;
    }
  }
}

tl::expected<void, std::string> check_section(const stored_backup& backup, backup_section section,
                                              const optional_key& key,
                                              const std::function<bool()>& stop) {
  auto reader = piece_reader::open(backup.file, backup.name, section, key);
  if (!reader)
    return tl::unexpected{reader.error()};
  while (!stop()) {
    const auto more = reader->skip();
    if (!more)
      return tl::unexpected{more.error()};
    if (!*more)
      return {};
  }
  return tl::unexpected{std::string{"The check was stopped."}};
}

} // namespace

tl::expected<checked_backups, std::string> check_backups(const std::vector<stored_backup>& all,
                                                         const optional_key& key,
                                                         const std::function<bool()>& stop) {
  auto from = merged_backups::open(all, backup_section::records, key, all.size());
  if (!from)
    return tl::unexpected{from.error()};
  checked_backups out;
  for (std::string address;;) {
    auto found = (*from)->next_entity(address);
    if (!found)
      return tl::unexpected{found.error()};
    if (!*found)
      break;
    if (auto sound = check_entity(**from, address, stop, out); !sound)
      return tl::unexpected{sound.error()};
  }
  for (BackupLetter letter;;) {
    auto found = (*from)->next_letter(letter);
    if (!found)
      return tl::unexpected{found.error()};
    if (!*found)
      return out;
  }
}

tl::expected<reading_check, std::string> check_reading(const std::vector<stored_backup>& all,
                                                       const optional_key& key, reading_check out) {
  const auto from = merged_backups::open(all, backup_section::records, key);
  if (!from)
    return tl::unexpected{from.error()};
  std::string address;
  auto more = (*from)->next_entity(address);
  for (; more && *more; more = (*from)->next_entity(address)) {
    entity_check check{address, std::nullopt, out};
    for (BackupEntity part; (more = (*from)->next_records(part)) && *more;) {
      if (part.has_deleted_ms())
        check.add_tombstone();
      for (auto position = part.first(); const auto& record : part.record())
        check.add_record(position++, record);
    }
    if (!more)
      break;
    check.finish();
  }
  return more.map([&out](bool) { return std::move(out); });
}

std::string schema_of(const std::vector<stored_backup>& all) {
  for (auto x = all.rbegin(); x != all.rend(); ++x)
    if (!x->head.schema().empty())
      return x->head.schema();
  return {};
}

tl::expected<void, std::string> check_checksums(const std::vector<stored_backup>& all,
                                                const optional_key& key,
                                                const std::function<bool()>& stop) {
  for (const auto& backup : all)
    for (const auto section : {backup_section::records, backup_section::index})
      if (auto sound = check_section(backup, section, key, stop); !sound)
        return sound;
  return {};
}

} // namespace touchline::nodes
