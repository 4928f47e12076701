// The files in a folder of backups: what each says of itself, and how it is named.
#pragma once

#include "nodes/backup/backup.pb.h"
#include "nodes/backup/piece_file.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <filesystem>
#include <limits>
#include <optional>
#include <string>
#include <vector>

namespace touchline::nodes {

/// Backups of one folder: all of them are read at the same time.
inline constexpr std::size_t max_backups = 1'000;

/// How their files end.
inline constexpr const char* backup_extension = ".backup";
inline constexpr const char* erasure_list_extension = ".erasures";

/// A backup that is complete.
struct stored_backup {
  /// On this machine. Of a backup in a bucket it has only the index, until it is downloaded.
  std::filesystem::path file;
  /// For messages: its path, or its address in the bucket.
  std::string name;
  /// Of the whole backup.
  std::uint64_t file_bytes = 0;
  BackupHead head = {};
  /// When it was really made; nothing if its date is wrong and cannot be corrected. This and the
  /// next two come from `judge_dates`.
  std::optional<std::int64_t> time_ms = {};
  /// Its records were written after the first of these times, and no later than the second.
  std::int64_t after_ms = 0;
  std::int64_t until_ms = std::numeric_limits<std::int64_t>::max();
};

/// What the clock showed when a backup was made.
std::int64_t date_of(const BackupHead& head);

BackupPeriod period_of(std::int64_t from_ms, std::int64_t until_ms);

/// When a record or tombstone of `part`, which is dated `date_ms`, was really written.
BackupPeriod written_period(const BackupEntity& part, std::int64_t date_ms);

/// Without a period, the part's own dates are right.
void set_written(BackupEntity& part, const std::optional<BackupPeriod>& period);
bool is_written_in(const BackupEntity& part, const std::optional<BackupPeriod>& period);

/// Reads `x.head` from the index in `x.file`.
tl::expected<void, std::string> read_backup_head(stored_backup& x, const optional_key& key);

/// "0002-2026-12-23T143000Z.backup", for a folder that its writer has locked.
std::string dated_backup_name(const BackupHead& head);

/// "0001-full.backup", "0002-incremental.backup" or "0031-merged.backup". Two writers of the same
/// backup choose the same name, so a bucket can accept only one of them. After an expiry, a merged
/// backup is named "0031-since-2026-12-23T143000.000Z.backup": of those with one number, the name
/// that sorts last replaces the others. After a purge, "v0002-" and so on follow the number.
std::string fixed_backup_name(const BackupHead& head);

} // namespace touchline::nodes
