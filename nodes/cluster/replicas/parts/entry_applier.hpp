// Turns committed log entries into writes of the partition's state, and tracks how far that state
// has come. `apply_schedule` decides when to do so if nobody is waiting.
#pragma once

#include "nodes/cluster/replicas/parts/write_queue.hpp"
#include "nodes/cluster/replicas/replica_options.hpp"
#include "nodes/consensus/core.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>

namespace touchline::cluster {

/// A write that applies one or more entries.
struct apply_step {
  storage::write_batch batch;
  storage::urgency when = storage::urgency::later;
  pending_write what;
};

/// The applied index of one replica, and the writes that raise it.
class entry_applier {
public:
  /// With `stores_point`, each write also stores `applied_point_field`.
  entry_applier(const replica_options& options, std::string group, bool stores_point)
    : options_{options},
      group_{std::move(group)},
      stores_point_{stores_point} {}

  /// The replica starts with this stored index.
  void reset(uint64_t applied);

  /// A snapshot has replaced the state. See `pending_install` for the two indexes.
  void note_snapshot(uint64_t applied, uint64_t ahead_to);

  /// The last entry that is durably applied, and the last one that was handed to the writer.
  uint64_t applied() const { return applied_; }
  uint64_t applying() const { return applying_; }

  /// Somebody waits until the entries up to `index` are applied.
  void await(uint64_t index) { awaited_ = std::max(awaited_, index); }

  /// The same for a barrier that was just proposed, which replaces any earlier index.
  void await_barrier(uint64_t index) { awaited_ = index; }

  /// Whether the awaited entry is committed, but not yet handed to the writer.
  bool is_awaited(uint64_t committed) const {
    return awaited_ > applying_ && awaited_ <= committed;
  }

  /// Whether committed entries wait, and the limits allow another write.
  bool has_step(uint64_t committed) const;

  /// Call it only if `has_step`. Fails if an entry cannot be read or is damaged.
  storage::result<apply_step> next_step(const consensus::core& core);

  /// Takes every write that has become durable, whether or not it applied entries.
  void note_durable(const pending_write& what);

  /// Whether the state still holds changes of a snapshot that the log has not reached.
  bool is_ahead_of_log() const { return applied_ < ahead_to_; }

  /// Whether the state is exactly that of the applied entry, so that replicas can compare it.
  bool is_settled() const;

private:
  uint64_t last_to_apply(uint64_t committed) const;

  const replica_options& options_;
  const std::string group_;
  const bool stores_point_;
  uint64_t applied_ = 0;
  uint64_t applying_ = 0;
  size_t applying_bytes_ = 0;
  uint64_t ahead_to_ = 0;
  uint64_t awaited_ = 0;
};

} // namespace touchline::cluster
