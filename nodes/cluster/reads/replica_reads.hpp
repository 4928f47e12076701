// How a gateway reaches the replicas through the node that it runs beside.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/membership/node_readiness.hpp"
#include "nodes/cluster/reads/reader_stall.hpp"
#include "nodes/cluster/replicas/leader_watch.hpp"

#include <caf/actor.hpp>
#include <caf/allowed_unsafe_message_type.hpp>
#include <caf/type_id.hpp>

#include <cstdint>
#include <functional>
#include <memory>

namespace touchline::cluster {

/// The reply has a `read` if a replica has answered. DEADLINE_EXCEEDED means that the partition has
/// no leader and the replica is too stale; after any other error the leader may be asked.
struct replica_question {
  uint32_t partition = 0;
  ReplicaRead read;
  /// Takes the reply, and must not block. Empty for another node's question, which is answered as
  /// a request and is not passed on.
  std::function<void(Reply)> done = {};
};

/// Snapshots have been replaced, so the reader loads its copies of entities again.
struct forget_copies {};

/// Thread safe.
struct replica_reads {
  /// Takes `replica_question`.
  caf::actor reader;
  std::shared_ptr<const leader_watch> leaders;
  uint32_t node = 0;
  std::shared_ptr<reader_stall> stall = std::make_shared<reader_stall>();
  std::shared_ptr<const node_readiness> readiness = {};
};

} // namespace touchline::cluster

CAF_BEGIN_TYPE_ID_BLOCK(touchline_replica_reads, first_custom_type_id + 484)
  CAF_ADD_TYPE_ID(touchline_replica_reads, (touchline::cluster::replica_question))
  CAF_ADD_TYPE_ID(touchline_replica_reads, (touchline::cluster::forget_copies))
CAF_END_TYPE_ID_BLOCK(touchline_replica_reads)

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::replica_question)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(touchline::cluster::forget_copies)
