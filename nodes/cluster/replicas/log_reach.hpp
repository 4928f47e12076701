// How far the logs of a node's replicas reach. Others may have been told of all that, so a data
// directory that comes back with less is not the one that it was.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "storage/store.hpp"

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>

namespace touchline::cluster {

/// What a replica has on disk. The term only grows, and the log does once it has entries of it.
struct log_reach {
  /// The newest term that it knows; 0 for nothing.
  uint64_t term = 0;
  /// Its last entry.
  uint64_t last_term = 0;
  uint64_t last_index = 0;

  friend bool operator==(const log_reach&, const log_reach&) = default;
};

/// The entries that a partition's log still has. If all have been removed, as by a purge, `last` is
/// the last one that it had, and `first` is the next.
storage::result<storage::log_range> kept_entries(const storage::store& from, uint32_t partition);

/// The reach of each replica of a node. Thread safe: replicas note them, the node tells them.
class log_reaches {
public:
  /// What is stored when the node starts.
  void read(const storage::store& from);

  void note(uint32_t partition, const log_reach& reach);

  /// The log is replaced, or goes.
  void forget(uint32_t partition);

  void put_into(Life& life) const;

private:
  mutable std::mutex mutex_;
  std::map<uint32_t, log_reach> reaches_;
  uint64_t revision_ = 0;
};

/// The first partition of which `life` has less than `known` says. One that only one of them names
/// says nothing: replicas come and go.
std::optional<uint32_t> partition_with_less(const Life& life, const Life& known);

} // namespace touchline::cluster
