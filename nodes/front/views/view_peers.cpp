#include "nodes/front/views/view_peers.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/access/future_request.hpp"
#include "nodes/cluster/peers/peer_messages.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"

#include <algorithm>
#include <utility>

namespace touchline::front {

void view_peers::update() {
  roster_.update(link_.peers(), actors::system_clock().steady_ms());
}

view_peers::future_reply view_peers::ask(uint32_t node, cluster::SlotRead read,
                                         int64_t timeout_ms) {
  ++sent;
  const auto peers = link_.peers();
  const auto peer = std::ranges::find(peers, node, &cluster::gateway_peer::node);
  if (peer == peers.end() || !peer->connection) {
    std::promise<std::optional<cluster::Reply>> none;
    none.set_value(std::nullopt);
    return none.get_future();
  }
  cluster::peer_request request;
  request.body.set_forwarded(true);
  read.set_build(nodes::view_build());
  *request.body.mutable_gateway()->mutable_slot_read() = std::move(read);
  return nodes::future_request<cluster::Reply>(node_, peer->connection, std::move(request),
                                               std::chrono::milliseconds{timeout_ms});
}

} // namespace touchline::front
