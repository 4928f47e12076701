// A gateway's way to the views that other gateways build.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/front/views/gateway_roster.hpp"

#include <caf/fwd.hpp>

#include <atomic>
#include <functional>
#include <future>
#include <mutex>
#include <optional>

namespace touchline::front {

/// Thread safe.
class view_peers {
public:
  /// `node` is the actor system of the link's node. Both must outlive it.
  view_peers(caf::actor_system& node, const cluster::gateway_link& link)
    : node_{node},
      link_{link},
      roster_{link.node(), nodes::view_build()} {}

  uint32_t self() const noexcept { return link_.node(); }

  /// Returns `use(gateway_roster&)`, with the roster brought up to date.
  template <class Use>
  auto with_roster(Use use) {
    const std::lock_guard guard{mutex_};
    update();
    return std::invoke(use, roster_);
  }

  /// Nothing if the node has not answered in time.
  using future_reply = std::future<std::optional<cluster::Reply>>;

  /// Sends a read to a node's gateway.
  future_reply ask(uint32_t node, cluster::SlotRead read, int64_t timeout_ms);

  /// Reads that were sent to other gateways, and those of them that failed.
  std::atomic<uint64_t> sent = 0;
  std::atomic<uint64_t> failed = 0;

private:
  void update();

  caf::actor_system& node_;
  const cluster::gateway_link& link_;
  std::mutex mutex_;
  gateway_roster roster_;
};

} // namespace touchline::front
