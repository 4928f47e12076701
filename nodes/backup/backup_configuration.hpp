// When a node backs its cluster up by itself: the section `backup` of a configuration.
#pragma once

#include "nodes/configuration/settings_file.hpp"

#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>

namespace touchline::nodes {

struct backup_configuration {
  /// A folder, or s3://BUCKET/FOLDER.
  std::string folder;
  /// A backup is made when the newest one in the folder is so old, in milliseconds.
  std::int64_t every_ms = std::int64_t{24} * 3'600'000;
  /// Backups that stay apart; older ones become one.
  std::uint32_t keep = 30;
  /// Moments that are older than this cannot be restored; 0 keeps them for ever.
  std::int64_t expire_after_days = 0;
  /// File with the key that they are encrypted with; empty for none.
  std::filesystem::path key;
};

/// Reads the section for a node; what is wrong with it is kept by the file. "{id}" in its paths
/// stands for the node's id. Nothing without a section.
std::optional<backup_configuration> read_backup(settings_file& file, std::uint32_t node = 1);

} // namespace touchline::nodes
