// Starts a node's automatic compactions, logs how they end, and keeps their metrics.
#pragma once

#include "storage/lmdb/compactor.hpp"

#include <caf/fwd.hpp>

#include <cstdint>

namespace touchline::cluster {

class compaction_watch {
public:
  compaction_watch(caf::actor_system& system, storage::compactor& compaction)
    : system_{&system},
      compaction_{&compaction} {}

  /// Call it at every tick of the node.
  void look(int64_t now_ms);

private:
  caf::actor_system* system_;
  storage::compactor* compaction_;
  int64_t next_look_ms_ = 0;
  /// The file's length when the automatic compaction started that is running; 0 for none.
  uint64_t bytes_before_ = 0;
};

} // namespace touchline::cluster
