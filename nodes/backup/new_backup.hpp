// Makes a backup: copies what a league has recorded since the one before, while it goes on.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "nodes/access/connect_access.hpp"
#include "nodes/access/read_channel.hpp"
#include "nodes/backup/erasure/erasure_list.hpp"
#include "nodes/backup/places/backup_place.hpp"

#include <tl/expected.hpp>

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace touchline::nodes {

/// A backup starts again when an erasure begins or ends meanwhile. The last attempt is kept; a
/// restore completes that erasure, and the next backup is a full one.
inline constexpr int max_backup_attempts = 3;

/// A league that is backed up.
struct backup_source {
  /// To the partitions of it; outlives the backup.
  std::shared_ptr<read_channel> reads;
  std::uint32_t partitions = 1;
  /// Of its cluster, see ClusterMap.
  std::uint64_t birth = 0;
  std::string cluster;
  /// Others work with it: each answer is followed by a pause as long as it took.
  bool is_in_use = false;
  /// The first layout until the cluster has finished its upgrade.
  std::uint32_t layout = first_backup_layout;
  /// See ClusterMap.
  std::string schema = {};
  /// Dates the backup unless it `is_in_use`: a running cluster's own clocks do that.
  const actors::clock* time = &actors::system_clock();
  /// See BackupHead.
  std::string key_fingerprint = {};
};

/// What a running cluster has; `access` outlives it.
tl::expected<backup_source, std::string> source_of(cluster_access& access);

/// What the data directory of a node has that does not run. One sentence when it does not have
/// every partition.
tl::expected<backup_source, std::string> source_of(std::shared_ptr<const storage::store> stored);

backup_result<erasure_list> erasures_of(const backup_source& from);

/// Whether records have been rewritten since a backup began.
bool has_missed_erasure(const BackupHead& head, const erasure_list& erasures);

/// Fails if the backups are those of another cluster than the one with this `birth`.
backup_result<void> check_same_cluster(const backup_place& place,
                                       const std::vector<stored_backup>& backups,
                                       std::uint64_t birth);

/// Adds a backup to `earlier`, the complete series that was read after `begin_writing`. It has
/// every record that was committed before it began, whatever the record's date. It is in
/// its place when it is complete, on disk, and was read back. Fails when the series is that of
/// another cluster, or has more than this one. After or during an erasure it copies all records
/// again. It also updates the folder's list of erasures. `stop` is asked often, and ends it.
backup_result<stored_backup> make_backup(const backup_source& from, backup_place& place,
                                         const std::vector<stored_backup>& earlier,
                                         const optional_key& key,
                                         const std::function<bool()>& stop);

} // namespace touchline::nodes
