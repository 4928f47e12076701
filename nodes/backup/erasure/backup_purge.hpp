// Removes erased people from the backups in a folder or bucket.
#pragma once

#include "nodes/backup/backup_series.hpp"
#include "nodes/backup/erasure/erasure_list.hpp"

#include <cstddef>
#include <functional>

namespace touchline::nodes {

struct purged_backups {
  /// The number of erasures that were applied. If it is 0, nothing has changed.
  std::size_t erasures = 0;
  backup_series series;
};

/// Adds `more` to the folder's list of erasures, and merges all backups into one without those
/// people. The old files are deleted only after the new one has been verified, so the folder can be
/// restored after a failure at any point. `stop` is asked often, and ends it.
backup_result<purged_backups> purge_backups(backup_place& place, const erasure_list& more,
                                            const optional_key& key,
                                            const std::function<bool()>& stop);

} // namespace touchline::nodes
