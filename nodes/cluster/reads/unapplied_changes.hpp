// The entities of one partition that have committed records which the store does not have yet.
// A read of any other entity need not wait for the store.
#pragma once

#include "nodes/cluster/reads/log_cursor.hpp"
#include "nodes/cluster/replicas/replica_progress.hpp"

#include <cstdint>
#include <string>
#include <unordered_map>

namespace touchline::cluster {

/// Bounded by the entries that a replica has not applied. Not thread safe.
class unapplied_changes {
public:
  /// Takes the answer to a query that was made with `seen`. False if an entry is damaged or the
  /// log has become shorter; the caller must then start again.
  [[nodiscard]] bool take(const replica_progress& progress, int64_t now_ms);

  /// The last entry that was looked at.
  uint64_t seen() const noexcept { return cursor_.index(); }

  /// The last unapplied entry with a record of the entity; 0 for none.
  uint64_t last_change_of(const std::string& address) const;

private:
  log_cursor cursor_;
  uint64_t applied_ = 0;
  std::unordered_map<std::string, uint64_t> changes_;
};

} // namespace touchline::cluster
