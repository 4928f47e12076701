// The list of erasures that is kept beside the backups. It is never merged and never expires.
#pragma once

#include "nodes/backup/erasure/erasure_list.hpp"
#include "nodes/backup/places/backup_place.hpp"

#include <cstdint>
#include <vector>

namespace touchline::nodes {

/// Adds erasures to the list of the cluster with this `birth`. Comes after `begin_writing`.
backup_result<void> keep_erasures(backup_place& place, std::uint64_t birth,
                                  const erasure_list& erasures, const optional_key& key);

/// Every erasure that a folder knows of; `series` has at least one backup. If the list is missing
/// or outdated, the backups are downloaded and read instead.
backup_result<erasure_list> erasures_of_folder(backup_place& place,
                                               const std::vector<stored_backup>& series,
                                               const optional_key& key);

} // namespace touchline::nodes
