// What the test kit sees of a simulated cluster.
#pragma once

#include "actors/runtime/partitions/commit_log.hpp"

#include <caf/fwd.hpp>

#include <cstdint>
#include <string>

namespace touchline::simulated {

/// These functions can be called by actors, so they may `halt` a node but not `crash` it.
class cluster_observer {
public:
  virtual ~cluster_observer() = default;

  virtual void node_started(uint32_t node) = 0;
  virtual void node_ended(uint32_t node) = 0;

  /// A partition is about to hand a batch to its replica.
  virtual void submitting(uint32_t node, const storage::write_batch& batch,
                          storage::commit_token token)
    = 0;

  /// An actor is about to handle its next message.
  virtual void resuming(caf::resumable& job) = 0;

  /// Something for the trace, such as a new leader.
  virtual void note(const std::string& text) = 0;
};

} // namespace touchline::simulated
