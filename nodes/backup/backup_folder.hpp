// The files in a folder of backups: what each says of itself, and how it is named.
#pragma once

#include "nodes/backup/backup.pb.h"
#include "nodes/backup/piece_file.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <filesystem>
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
};

/// Reads `x.head` from the index in `x.file`.
tl::expected<void, std::string> read_backup_head(stored_backup& x, const optional_key& key);

/// "0002-2026-12-23T143000Z.backup", for a folder that its writer has locked.
std::string dated_backup_name(const BackupHead& head);

/// "0001-full.backup", "0002-incremental.backup" or "0031-merged.backup". Two writers of the same
/// backup choose the same name, so a bucket can accept only one of them. After an expiry, a merged
/// backup is named "0031-since-2026-12-23T143000.000Z.backup": of those with one number, the name
/// that sorts last replaces the others. After a purge, "v0002-" and so on follow the number.
std::string fixed_backup_name(const BackupHead& head);

/// Of `all` those that are needed for a moment: up to the first that covers it. All of them when
/// none does.
std::vector<stored_backup> backups_until(std::vector<stored_backup> all, std::int64_t moment_ms);

} // namespace touchline::nodes
