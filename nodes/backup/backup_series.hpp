// Which files in a folder or bucket form the series, in which each backup continues the one before.
#pragma once

#include "nodes/backup/places/backup_place.hpp"

#include <functional>
#include <string>
#include <vector>

namespace touchline::nodes {

struct backup_series {
  /// The backups before the first damaged or missing one, the oldest first.
  std::vector<stored_backup> usable;
  /// Why the series is broken after `usable`; empty if it is complete.
  std::string problem;
  /// Files that a merged backup has replaced, the oldest first. They are not read.
  std::vector<listed_backup> leftovers;
};

/// Reads the indexes, and judges their dates by the system's clock. Fails only if the place itself
/// cannot be read.
backup_result<backup_series> read_series(backup_place& place, const optional_key& key);

/// The same, but a broken series is an error.
backup_result<backup_series> read_complete_series(backup_place& place, const optional_key& key);

/// Takes the place for writing and reads its complete series. A place with the backups of another
/// application is rejected and left unchanged.
backup_result<backup_series> begin_next_backup(backup_place& place, const optional_key& key);

/// Deletes the leftovers of a complete series, after checking that each belongs to it. Fails with
/// the reason why one stays; that affects neither backups nor restores.
backup_result<void> remove_leftovers(backup_place& place, const backup_series& series,
                                     const optional_key& key);

} // namespace touchline::nodes
