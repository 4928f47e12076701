// The log histories of a node's replicas, and which of those replicas a conflict has stopped.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/replicas/replicated_log.hpp"
#include "nodes/consensus/log_history.hpp"
#include "storage/store.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>

namespace touchline::cluster {

/// The history of a replica at one moment.
struct replica_history {
  consensus::log_history log;
  /// The newest term that the replica knew. Leaders of this term and later ones have all entries
  /// that `log` calls committed, unless some were lost.
  uint64_t term = 0;
};

/// By partition.
using replica_histories = std::map<uint32_t, replica_history>;

/// What a store has. Replicas that cannot be read are left out.
replica_histories read_histories(const storage::store& from);

void put_into(News& news, const replica_histories& histories);

/// What another node has sent, without invalid histories.
replica_histories histories_in(const News& news);

/// Shared by the replicas of a node and its main actor. Thread safe.
class log_histories {
public:
  /// Takes what is stored when the node starts.
  void read(const storage::store& from);

  void note(uint32_t partition, replica_history history);

  /// The replica leaves the node.
  void forget(uint32_t partition);

  replica_histories all() const;

  /// A stopped replica handles no consensus message. Takes effect before the next one.
  void set_stopped(uint32_t partition, bool is_stopped) { stopped_.at(partition) = is_stopped; }
  bool is_stopped(uint32_t partition) const { return stopped_.at(partition); }

private:
  mutable std::mutex mutex_;
  replica_histories histories_;
  std::array<std::atomic<bool>, max_partitions> stopped_{};
};

} // namespace touchline::cluster
