// Removes erased people from an old copy of the records while it is read, so that they are never
// written anywhere.
#pragma once

#include "nodes/backup/backup_folder.hpp"
#include "nodes/backup/erasure_list.hpp"
#include "nodes/backup/league_records.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace touchline::nodes {

using opened_records = tl::expected<std::unique_ptr<league_records>, std::string>;

/// Opens a copy for one pass over its records.
using records_opener = std::function<opened_records()>;

/// The part of a copy that was made after some of the erasures, and need not be searched for them.
struct clean_part {
  /// The hashes of those erasures.
  std::set<std::uint64_t> erased = {};
  /// The position of each entity's last tombstone. Records up to it may be from an older copy.
  std::map<std::string, std::uint64_t> deleted = {};
};

/// Reads the copy once to learn the people's details, and opens it again. Positions stay as they
/// are, and `Erasure::entities` are not deleted. `stop` is asked often, and ends it.
opened_records open_erased(const records_opener& open, const erasure_list& erasures,
                           clean_part clean, const std::function<bool()>& stop);

/// The same for the first backups of a series; see `merged_backups::open`.
opened_records open_erased_backups(const std::vector<stored_backup>& backups,
                                   const optional_key& key, std::size_t letters_of,
                                   const erasure_list& erasures, const std::function<bool()>& stop);

} // namespace touchline::nodes
