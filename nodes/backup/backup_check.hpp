// Whether a league can be made of backups.
#pragma once

#include "nodes/backup/backup_folder.hpp"
#include "nodes/records/reading_check.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace touchline::nodes {

struct checked_backups {
  std::uint64_t entities = 0;
  std::uint64_t records = 0;
};

/// Reads everything that a series has, as a restore would. One sentence for the first thing that is
/// damaged, missing or unknown to this program, or when `stop` ends it.
tl::expected<checked_backups, std::string> check_backups(const std::vector<stored_backup>& all,
                                                         const optional_key& key,
                                                         const std::function<bool()>& stop);

/// Replays every entity of a series, and goes on after one that this program cannot read.
tl::expected<reading_check, std::string> check_reading(const std::vector<stored_backup>& all,
                                                       const optional_key& key, reading_check out);

/// The newest schema in a series; see `ClusterMap.schema`.
std::string schema_of(const std::vector<stored_backup>& all);

/// Reads every piece of every backup for its checksum, which is much faster than `check_backups`.
tl::expected<void, std::string> check_checksums(const std::vector<stored_backup>& all,
                                                const optional_key& key,
                                                const std::function<bool()>& stop);

} // namespace touchline::nodes
