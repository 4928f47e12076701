// The node that a front runs beside, if any.
#pragma once

#include "actors/runtime/partitions/router.hpp"
#include "actors/runtime/time/clock.hpp"
#include "nodes/front/operations/request_trace.hpp"

#include <caf/fwd.hpp>

#include <functional>
#include <memory>

namespace touchline::cluster {
class gateway_link;
class job_board;
struct replica_reads;
} // namespace touchline::cluster

namespace touchline::nodes {
struct view_place;
} // namespace touchline::nodes

namespace touchline::front {

/// What a front finds in its process.
struct front_surroundings {
  /// The actor system of the node, whose metrics the front serves too.
  caf::actor_system* node = nullptr;
  /// The node's router, for commands: it reaches local partitions directly and shares the node's
  /// connections. Null to use the front's own connection. Reads always use that one, so that their
  /// answers are not serialized on the node's threads.
  const actors::router* routes = nullptr;
  trace_target traces = {};
  /// Whether the node is stalled; empty without a node.
  std::function<bool()> is_stalled = {};
  /// False while the node may hold erased data that it has yet to purge; empty without a node.
  std::function<bool()> may_serve = {};
  /// Null without a node of a cluster.
  std::shared_ptr<const cluster::replica_reads> replicas = {};
  /// Where the gateway reports that it cannot run webhooks; null without a node.
  cluster::job_board* jobs = nullptr;
  /// The node's clock, which follows the majority of its cluster.
  const actors::clock* time = &actors::system_clock();
  /// Where views are stored; null to hold them in memory.
  std::shared_ptr<const nodes::view_place> views = {};
  /// Where the gateway's actor registers; null without a node.
  cluster::gateway_link* link = nullptr;
  /// The node is one of `demo --cluster`, so the gateway has the routes that inject faults.
  bool is_demo = false;

  bool is_held_back() const { return may_serve && !may_serve(); }
};

} // namespace touchline::front
