#include "nodes/cluster/admin/gateway_relay.hpp"

#include "nodes/cluster/admin/failed_reply.hpp"
#include "text/program_name.hpp"

#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

namespace touchline::cluster {

struct gateway_relay::search {
  Request request;
  caf::response_promise promise;
  int64_t until_ms = 0;
  /// In the order in which they are tried.
  std::vector<uint32_t> nodes;
  size_t tried = 0;
  /// The last temporary refusal by a gateway.
  std::optional<Reply> refused;
  /// A node that may have a gateway did not answer.
  bool has_unreached = false;
  bool has_outdated = false;

  Reply outcome(bool is_alone) const {
    if (refused)
      return *refused;
    // A reader of views turns to the store instead of waiting.
    if (has_unreached && request.gateway().has_query())
      return failed(UNAVAILABLE,
                    "No gateway is responding. Check that a node with the front role is running.");
    Reply out;
    auto& why = *out.mutable_gateway();
    why.set_code(static_cast<uint32_t>(UNSUPPORTED));
    why.set_has_no_gateway(true);
    if (has_outdated)
      why.set_text(
        "No running gateway supports this query. Upgrade the nodes that have the front role.");
    else if (is_alone)
      why.set_text("Queries need a gateway, and none is running. Start the server with `"
                   + program_name()
                   + " front`, or add a front section to an embedded node's configuration.");
    else
      why.set_text("Queries need a gateway, and none is running. Add a front section to the "
                   "cluster's configuration, and give at least one node the front role.");
    return out;
  }
};

gateway_relay::gateway_relay(caf::event_based_actor* self,
                             std::shared_ptr<node_environment> environment)
  : self_{self},
    environment_{std::move(environment)} {}

caf::result<Reply> gateway_relay::serve(const Request& request, const ClusterMap& map) {
  const auto own = environment_->self.id();
  if (request.forwarded()) {
    const auto gateway = environment_->gateway->find();
    if (!gateway)
      return why_absent(own);
    auto promise = self_->make_response_promise();
    promise.delegate(gateway, peer_request{request});
    return promise;
  }
  const auto x = std::make_shared<search>();
  *x->request.mutable_gateway() = request.gateway();
  x->request.set_forwarded(true);
  x->promise = self_->make_response_promise();
  x->until_ms = now_ms() + gateway_search_ms;
  x->has_unreached = !environment_->alone && map.node().empty();
  x->nodes.push_back(own);
  for (const auto& node : map.node())
    if (node.id() != own)
      x->nodes.push_back(node.id());
  std::erase_if(failed_ms_, [now = now_ms()](const auto& entry) {
    return now - entry.second > gateway_avoidance_ms;
  });
  // Each node starts at its own id, which spreads the load.
  std::ranges::sort(x->nodes, {}, [&](uint32_t node) {
    const auto at = failed_ms_.find(node);
    return std::tuple{at == failed_ms_.end() ? 0 : at->second, node < own, node};
  });
  auto promise = x->promise;
  try_next(x);
  return promise;
}

void gateway_relay::try_next(const std::shared_ptr<search>& x) {
  const auto node = x->nodes[x->tried++];
  const auto to = node == environment_->self.id() ? environment_->gateway->find()
                                                  : environment_->peers->at(node);
  if (!to)
    return take(x, node, why_absent(node));
  const std::chrono::milliseconds timeout{environment_->connections->options.request_ms};
  self_->request(to, timeout, peer_request{x->request})
    .then([this, x, node](Reply& reply) { take(x, node, std::move(reply)); },
          [this, x, node](const caf::error&) { take(x, node, failed(UNAVAILABLE, {})); });
}

void gateway_relay::take(const std::shared_ptr<search>& x, uint32_t node, Reply reply) {
  const auto code = static_cast<ErrorCode>(reply.code());
  if (code == OK) {
    failed_ms_.erase(node);
    return x->promise.deliver(std::move(reply));
  }
  failed_ms_[node] = now_ms();
  if (code == UNSUPPORTED)
    x->has_outdated = true;
  else if (reply.has_gateway() || code == OVERLOADED)
    x->refused = std::move(reply);
  else if (code != NOT_FOUND)
    x->has_unreached = true;
  if (x->tried < x->nodes.size()) {
    if (now_ms() < x->until_ms)
      return try_next(x);
    x->has_unreached = true;
  }
  x->promise.deliver(x->outcome(environment_->alone));
}

Reply gateway_relay::why_absent(uint32_t node) const {
  const auto id = std::to_string(node);
  if (node == environment_->self.id() && !environment_->gateway->is_expected())
    return failed(NOT_FOUND,
                  "Node " + id + " has no gateway. `actors front/*` lists the gateways.");
  return failed(UNAVAILABLE,
                "The gateway of node " + id + " is not running. Check the node's log.");
}

} // namespace touchline::cluster
