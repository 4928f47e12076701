#include "nodes/backup/erasure/backup_purge.hpp"

#include "nodes/backup/backup_check.hpp"
#include "nodes/backup/erasure/erasure_file.hpp"
#include "nodes/backup/merge_old.hpp"

#include <utility>

namespace touchline::nodes {

namespace {

backup_result<void> delete_purged_files(backup_place& place, const backup_series& series,
                                        const optional_key& key,
                                        const std::function<bool()>& stop) {
  const auto& merged = series.usable.front();
  if (auto sound
      = place.download({merged}).and_then([&] { return check_merged_backup(merged, key, stop); });
      !sound)
    return sound;
  if (const auto sound = check_backups({merged}, key, stop); !sound)
    return backup_failure(sound.error() + " Delete " + merged.name
                          + "; the backups that it replaces still exist.");
  if (const auto removed = remove_leftovers(place, series, key); !removed)
    return backup_failure("The erased people are still in old files, which " + merged.name
                          + " has replaced. " + removed.error().text);
  return {};
}

} // namespace

backup_result<purged_backups> purge_backups(backup_place& place, const erasure_list& more,
                                            const optional_key& key,
                                            const std::function<bool()>& stop) {
  auto series = begin_next_backup(place, key);
  if (!series)
    return tl::unexpected{series.error()};
  const auto old = series->usable;
  if (old.empty())
    return backup_failure("There are no backups in " + place.name() + " any more.");
  auto erasures = erasures_of_folder(place, old, key);
  if (!erasures)
    return tl::unexpected{erasures.error()};
  add_erasures(*erasures, more);
  if (erasures->empty())
    return purged_backups{0, std::move(*series)};
  series = keep_erasures(place, old.back().head.birth(), *erasures, key)
             .and_then([&] {
               return merge_old_backups(place, old, {old.size(), 0, *erasures}, key, stop);
             })
             .and_then([&] { return read_complete_series(place, key); });
  if (!series)
    return tl::unexpected{series.error()};
  if (series->usable.empty() || series->usable.front().head.purges() <= old.front().head.purges())
    return backup_failure("Another process changed the backups in " + place.name()
                            + " meanwhile. Try again.",
                          backup_error::kind::other_writer);
  return delete_purged_files(place, *series, key, stop).map([&] {
    return purged_backups{erasures->size(), std::move(*series)};
  });
}

} // namespace touchline::nodes
