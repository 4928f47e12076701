// Removes erased people from an old copy of the records while it is read, so that they are never
// written anywhere.
#pragma once

#include "nodes/backup/backup_folder.hpp"
#include "nodes/backup/erasure/erasure_scope.hpp"
#include "nodes/backup/restore/league_records.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace touchline::nodes {

using opened_records = tl::expected<std::unique_ptr<league_records>, std::string>;

/// Opens a copy for one pass over its records.
using records_opener = std::function<opened_records()>;

/// Reads the copy once to learn the people's details, and opens it again. Positions stay as they
/// are. An account that has a pseudonym is replaced by its tombstone, in the order of a backup with
/// these `partitions`; other `Erasure::entities` are not deleted. `stop` is asked often, and ends
/// it.
opened_records open_erased(const records_opener& open, const erasure_list& erasures,
                           const std::function<bool()>& stop, clean_part clean = {},
                           std::uint32_t partitions = 1);

/// The same for the first backups of a series; see `merged_backups::open`.
opened_records open_erased_backups(const std::vector<stored_backup>& backups,
                                   const optional_key& key, std::size_t letters_of,
                                   const erasure_list& erasures, const std::function<bool()>& stop);

} // namespace touchline::nodes
