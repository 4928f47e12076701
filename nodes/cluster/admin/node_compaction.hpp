// One node's part in an operator's `compact`.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/node_environment.hpp"

#include <caf/event_based_actor.hpp>

#include <cstddef>
#include <memory>
#include <string>

namespace touchline::cluster {

/// Part of the actor that serves operators. A step can take longer than a request may, so it runs
/// in the background and the client asks for the status until it has ended.
class node_compaction {
public:
  node_compaction(caf::event_based_actor* self, std::shared_ptr<node_environment> environment);

  /// Starts the step unless this node is already at it, and returns the node's status.
  NodeCompaction take(CompactionStep step);

private:
  void archive();
  void cut_logs();
  void log_was_cut();
  void note(uint32_t partition, const refusal& outcome);

  caf::event_based_actor* self_;
  std::shared_ptr<node_environment> environment_;
  /// Partitions and replicas that have not answered yet.
  size_t archiving_ = 0;
  size_t cutting_ = 0;
  /// Whether the store's last compaction belongs to the current step.
  bool has_started_copy_ = false;
  std::string error_;
  /// `error_` is about a change of leader or the like, which may be over by the next attempt.
  bool was_interrupted_ = false;
};

} // namespace touchline::cluster
