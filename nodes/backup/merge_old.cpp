#include "nodes/backup/merge_old.hpp"

#include "nodes/backup/backup_file.hpp"
#include "nodes/backup/merged_backups.hpp"

#include <utility>

namespace touchline::nodes {

namespace {

tl::expected<void, std::string> copy_all(merged_backups& from, backup_file& out,
                                         const std::function<bool()>& stop) {
  for (std::string address;;) {
    auto found = from.next_entity(address);
    if (!found)
      return tl::unexpected{found.error()};
    if (!*found)
      break;
    for (BackupEntity part;;) {
      if (stop())
        return tl::unexpected{std::string{"The merge was stopped."}};
      auto more = from.next_records(part);
      if (!more)
        return tl::unexpected{more.error()};
      if (!*more)
        break;
      auto position = part.first();
      for (auto& record : part.record())
        if (auto added = out.add(address, position++, record); !added)
          return added;
    }
  }
  for (;;) {
    BackupLetter letter;
    auto found = from.next_letter(letter);
    if (!found)
      return tl::unexpected{found.error()};
    if (!*found)
      return {};
    if (auto added = out.add_letter(std::move(letter)); !added)
      return added;
  }
}

} // namespace

backup_result<void> merge_old_backups(backup_place& place, const std::vector<stored_backup>& old,
                                      const optional_key& key, const std::function<bool()>& stop) {
  if (auto there = place.download(old); !there)
    return there;
  auto from = merged_backups::open(old, backup_section::records, key);
  if (!from)
    return backup_failure(from.error());
  // It has the number of the newest of them but its own name, so nothing is overwritten.
  auto head = old.back().head;
  head.set_since(1);
  auto out = backup_file::create(place, std::move(head), key);
  if (!out)
    return backup_failure(out.error());
  if (auto copied = copy_all(**from, **out, stop); !copied)
    return backup_failure(copied.error());
  if (auto made = (*out)->finish(); !made)
    return tl::unexpected{made.error()};
  return {};
}

} // namespace touchline::nodes
