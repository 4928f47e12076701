// Why a replica does not take part in its group: a storage error, or a conflict between the logs of
// its replicas.
#pragma once

#include "nodes/cluster/replicas/replica_messages.hpp"

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace touchline::cluster {

/// Remembers the reason, and says what callers and the node are told about it.
class stop_reason {
public:
  /// Empty while the replica runs.
  const std::string& text() const { return text_; }

  /// The replica runs again.
  void clear();

  /// Records a storage error. `core` is null if the replica was not running. Returns the answer for
  /// the commands that are under way.
  refusal note_error(const storage::storage_error& why, const consensus::core* core);

  /// Records a conflict, and returns the answer for the commands that are under way.
  refusal note_conflict();

  /// Forgets that a conflict stopped the replica, and returns whether one had.
  bool end_conflict() { return std::exchange(has_conflict_, false); }

  /// Whether a failure elsewhere on the node must stop this replica. A replica that is already
  /// paused checks the store itself before it resumes.
  bool must_stop_for(const disk_failure& x) const;

  void put_into(replica_news& news) const;

private:
  std::string text_;
  bool disk_full_ = false;
  bool files_lost_ = false;
  bool disk_failed_ = false;
  bool damaged_ = false;
  bool has_conflict_ = false;
  /// The nodes of the committed voters when the replica last stopped.
  std::vector<uint32_t> last_voters_;
};

} // namespace touchline::cluster
