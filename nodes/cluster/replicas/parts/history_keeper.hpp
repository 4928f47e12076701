// Stores and publishes which leaders wrote a replica's log and how much of it is committed. Nodes
// compare these histories to find committed entries that were lost; see log_conflicts.hpp.
#pragma once

#include "nodes/cluster/replicas/log_histories.hpp"
#include "nodes/cluster/replicas/replica_state.hpp"
#include "nodes/consensus/core.hpp"

#include <cstdint>
#include <string>
#include <utility>

namespace touchline::cluster {

/// The history that came with a piece of a snapshot. Releases up to 0.2.0 send an empty one, which
/// contradicts nothing.
consensus::log_history snapshot_history(const Reply& piece);

/// The history of one replica.
class history_keeper {
public:
  /// A single server has nobody to compare its log with. Its keeper is not enabled, and neither
  /// stores nor publishes anything.
  history_keeper(bool is_enabled, uint32_t partition, log_histories& published)
    : is_enabled_{is_enabled},
      partition_{partition},
      group_{group_of(partition)},
      published_{published} {}

  bool is_enabled() const { return is_enabled_; }

  /// The replica starts with this stored commit index.
  void reset(uint64_t committed) { written_commit_ = committed; }

  /// Adds the commit index to a write, if it has grown since the last one.
  void add_commit_index(const consensus::core& core, storage::write_batch& batch);

  /// Adds the history to a write that removes entries from the log.
  void add_history(const consensus::core& core, storage::write_batch& batch) const;

  /// Adds the committed history to a piece of a snapshot, if it is the last.
  void add_history(const consensus::core& core, Reply& piece) const;

  /// Whether a snapshot with this history lacks entries that are committed here.
  bool is_contradicted_by(const consensus::log_history& source, const consensus::core& core) const;

  /// Lets the node tell others what is committed here.
  void publish(const consensus::core& core) const;

  /// Logs can only start to differ with a new leader. Its first entry and its first commit are
  /// published at once, so that a node that connects a moment later is compared with them.
  void publish_new_leadership(const consensus::core& core);

  /// Logs an error, once, if the replica refuses to follow a leader.
  void report_refused_leader(const consensus::core& core);

private:
  const bool is_enabled_;
  const uint32_t partition_;
  const std::string group_;
  log_histories& published_;
  /// The commit index that was last handed to the writer.
  uint64_t written_commit_ = 0;
  /// The term of the newest entry, and whether an entry of that term is committed.
  std::pair<uint64_t, bool> published_leadership_;
  consensus::server_id refused_leader_ = 0;
};

} // namespace touchline::cluster
