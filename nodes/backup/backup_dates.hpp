// When the backups of a series were really made, although a wrong clock may have dated some of them
// (docs/adr/0082-backups-by-position.md).
#pragma once

#include "nodes/backup/backup_folder.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace touchline::nodes {

/// Sets `time_ms`, `after_ms` and `until_ms` of a series. A date is wrong if it is out of order
/// with the others, or with `now_ms`.
void judge_dates(std::vector<stored_backup>& series, std::int64_t now_ms);

/// The latest time that a series is known to have reached.
std::optional<std::int64_t> reached_ms(const std::vector<stored_backup>& series);

/// Earlier times have expired; 0 if none has.
std::int64_t earliest_restorable_ms(const std::vector<stored_backup>& series);

/// The backups that are needed to restore a time: up to the first that covers it, and up to any
/// later one that has records from before it. All of them if none covers it.
std::vector<stored_backup> backups_until(std::vector<stored_backup> all, std::int64_t moment_ms);

/// The times without a backup, the oldest first. A merged backup remembers only its longest.
std::vector<BackupPeriod> gaps_between(const std::vector<stored_backup>& series);

/// The latest time that the series itself shows to be `age_ms` old. Age counts up to the newest
/// backup and leaves out the longest gap, because that gap may be a jump of the clock.
std::optional<std::int64_t> time_of_age(const std::vector<stored_backup>& series,
                                        std::int64_t age_ms);

} // namespace touchline::nodes
