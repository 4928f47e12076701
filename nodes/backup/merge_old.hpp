// Keeps a series of backups small: old ones become one, and old moments can expire.
#pragma once

#include "nodes/backup/backup_series.hpp"
#include "nodes/backup/erasure/erasure_list.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

namespace touchline::nodes {

/// The longest time after which backups can expire.
inline constexpr std::int64_t max_expiry_days = 36'500;

inline constexpr std::int64_t backup_day_ms = 86'400'000;

/// Which backups become one.
struct merge_plan {
  /// The number of backups, from the first on.
  std::size_t count = 0;
  /// Earlier moments expire, with the records of entities that were deleted by then; 0 for none.
  std::int64_t earliest_ms = 0;
  /// The people to remove. It cannot be combined with an expiry.
  erasure_list erasures = {};
};

/// The merge after which no moment before `before_ms` can be restored, except that of the newest
/// backup whose time is known. Nothing if the series goes back less than `slack_ms` further, or if
/// its newest backup has the first layout, which cannot expire.
std::optional<merge_plan> plan_expiry(const std::vector<stored_backup>& series,
                                      std::int64_t before_ms, std::int64_t slack_ms = 1);

/// Adds a backup that replaces the first backups of a series, in the newest layout in use. From
/// then on these are leftovers, which `remove_leftovers` deletes. After a failure the series is as
/// it was. Comes after `begin_writing`; `stop` is asked often, and ends it.
backup_result<void> merge_old_backups(backup_place& place, const std::vector<stored_backup>& series,
                                      const merge_plan& plan, const optional_key& key,
                                      const std::function<bool()>& stop);

/// Checks the merged backup that replaces a series' leftovers. An upload that failed its read-back
/// is in the bucket too, and must not replace good backups. It must have been downloaded.
backup_result<void> check_merged_backup(const stored_backup& merged, const optional_key& key,
                                        const std::function<bool()>& stop);

} // namespace touchline::nodes
