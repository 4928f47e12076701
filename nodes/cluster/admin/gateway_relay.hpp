// Passes queries and reads of views to a gateway of the cluster.
#pragma once

#include "nodes/cluster/cluster.pb.h"
#include "nodes/cluster/node_environment.hpp"

#include <caf/event_based_actor.hpp>

#include <cstdint>
#include <map>
#include <memory>

namespace touchline::cluster {

/// For so long after a node has failed to answer, the other nodes are tried first.
inline constexpr int64_t gateway_avoidance_ms = 10'000;

/// A request that is older is not passed to another gateway. Its client retries it instead.
inline constexpr int64_t gateway_search_ms = 5'000;

/// Part of a node's actor. It tries the node's own gateway first, and each node at most once.
class gateway_relay {
public:
  gateway_relay(caf::event_based_actor* self, std::shared_ptr<node_environment> environment);

  /// Answers a request of the kind `gateway`, whose caller has been checked. A forwarded request is
  /// for this node's gateway only, and fails with NOT_FOUND if it has none.
  caf::result<Reply> serve(const Request& request, const ClusterMap& map);

private:
  struct search;

  void try_next(const std::shared_ptr<search>& x);
  void take(const std::shared_ptr<search>& x, uint32_t node, Reply reply);
  Reply why_absent(uint32_t node) const;
  int64_t now_ms() const { return environment_->time->steady_ms(); }

  caf::event_based_actor* self_;
  std::shared_ptr<node_environment> environment_;
  /// When each avoided node last failed.
  std::map<uint32_t, int64_t> failed_ms_;
};

} // namespace touchline::cluster
