// Keeps the number of backups in a folder small: old ones become one, and no moment is lost.
#pragma once

#include "nodes/backup/backup_place.hpp"

#include <functional>
#include <vector>

namespace touchline::nodes {

/// Adds a backup that replaces `old`, the first backups of a series. From then on these are
/// leftovers, which `remove_leftovers` deletes. After a failure the series is as it was. Comes
/// after `begin_writing`; `stop` is asked often, and ends it.
backup_result<void> merge_old_backups(backup_place& place, const std::vector<stored_backup>& old,
                                      const optional_key& key, const std::function<bool()>& stop);

} // namespace touchline::nodes
