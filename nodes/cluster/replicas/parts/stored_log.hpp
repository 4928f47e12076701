// Builds the writes that change a replica's log in the store, and keeps `log_extent` in step with
// them. It also decides where a log that has grown too long is cut.
#pragma once

#include "actors/runtime/time/clock.hpp"
#include "nodes/cluster/replicas/apply_schedule.hpp"
#include "nodes/cluster/replicas/log_extent.hpp"
#include "nodes/cluster/replicas/parts/follower_watch.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace touchline::cluster {

/// How many further cuts may be needed before more entries are applied.
enum class further_cuts : uint8_t { none, one, several };

/// A decision to remove the entries before `from`.
struct log_cut {
  uint64_t from = 0;
  further_cuts further = further_cuts::none;
};

/// The arguments of `consensus::core::compact`.
struct compaction_point {
  uint64_t index = 0;
  uint64_t trailing = 0;
};

/// The stored log of one replica. It reads the store, but leaves writing to its caller.
class stored_log {
public:
  stored_log(const replica_options& options, const storage::store& store, uint32_t partition,
             uint32_t partitions)
    : store_{store},
      partition_{partition},
      partitions_{partitions},
      group_{group_of(partition)},
      extent_{options} {}

  log_extent& extent() { return extent_; }
  const log_extent& extent() const { return extent_; }

  /// Starts from what is stored. Returns a write, often empty, that removes what a crash left
  /// behind: entries after a gap, and pieces of a snapshot that was never installed.
  storage::write_batch load(const replica_state& state);

  /// The write for the vote, the truncation and the new entries of `fx`. Tells `schedule` about
  /// each new entry.
  storage::write_batch record(const consensus::effects& fx, apply_schedule& schedule,
                              const actors::clock& time);

  /// The cut that is due because the log is too long, or because entries are about to leave the
  /// journal. With `at_once`, a log of any length is cut.
  std::optional<log_cut> due_cut(uint64_t applied, const follower_needs& needs, bool at_once) const;

  /// Consensus compacts only once at each index, so this leaves newer ones for further cuts.
  compaction_point compaction_for(log_cut cut, uint64_t applied) const;

  /// Adds the removal of the entries before `first` to a write.
  void cut_before(uint64_t first, storage::write_batch& batch);

  /// Adds the removal of all entries to a write. The extent stays as it is.
  void erase_all(storage::write_batch& batch) const;

private:
  const storage::store& store_;
  const uint32_t partition_;
  const uint32_t partitions_;
  const std::string group_;
  log_extent extent_;
};

} // namespace touchline::cluster
