#include "nodes/front/views/view_peers.hpp"

#include "actors/runtime/time/clock.hpp"
#include "nodes/cluster/admin/failed_reply.hpp"
#include "nodes/cluster/peers/peer_messages.hpp"
#include "nodes/cluster/replicas/replica_messages.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>

#include <algorithm>
#include <memory>
#include <utility>

namespace touchline::front {

void view_peers::update() {
  roster_.update(link_.peers(), actors::system_clock().steady_ms());
}

std::future<cluster::Reply> view_peers::ask(uint32_t node, cluster::SlotRead read,
                                            int64_t timeout_ms) {
  ++sent;
  const auto promise = std::make_shared<std::promise<cluster::Reply>>();
  auto out = promise->get_future();
  const auto fail = [promise] { promise->set_value(cluster::failed(UNAVAILABLE, {})); };
  const auto peers = link_.peers();
  const auto peer = std::ranges::find(peers, node, &cluster::gateway_peer::node);
  if (peer == peers.end() || !peer->connection) {
    fail();
    return out;
  }
  cluster::peer_request request;
  request.body.set_forwarded(true);
  read.set_build(nodes::view_build());
  *request.body.mutable_gateway()->mutable_slot_read() = std::move(read);
  node_.spawn([to = peer->connection, request = std::move(request), timeout_ms, promise,
               fail](caf::event_based_actor* self) {
    self->request(to, std::chrono::milliseconds{timeout_ms}, request)
      .then([promise](cluster::Reply& reply) { promise->set_value(std::move(reply)); },
            [fail](const caf::error&) { fail(); });
  });
  return out;
}

} // namespace touchline::front
