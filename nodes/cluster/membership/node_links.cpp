// node_actor: reaches nodes whose link is broken through a third node, and relays for others.
#include "nodes/cluster/membership/node_actor.hpp"

#include "nodes/cluster/peers/wire_version.hpp"

#include <caf/telemetry/metric_registry.hpp>

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace touchline::cluster {

namespace {

void show_link_gauge(caf::actor_system& system, std::string_view name, std::string_view help,
                     uint32_t from, uint32_t to, int64_t value) {
  system.metrics()
    .gauge_family("touchline", name, {"from", "to"}, help)
    ->get_or_add({{"from", std::to_string(from)}, {"to", std::to_string(to)}})
    ->value(value);
}

} // namespace

void node_actor::watch_links() {
  const auto& self = environment_->self;
  const auto now = now_ms();
  auto nodes = map_.version() == 0 ? environment_->founders : std::vector<uint32_t>{};
  for (const auto& node : map_.node())
    nodes.push_back(node.id());
  for (const auto route : links_.look(nodes, now)) {
    wire_hello hello;
    hello.version = own_wire_version();
    hello.cluster = environment_->cluster;
    hello.node = self.id();
    hello.incarnation = self.incarnation();
    relay_calls_.call(environment_->connections, std::move(hello), route,
                      environment_->peers->at(route.via));
  }
  for (uint32_t i = 0; i < environment_->partitions; ++i)
    routed_.note(i, leaders_[i].node == self.id() || environment_->peers->at(leaders_[i].node),
                 now);
  if (environment_->readiness)
    environment_->readiness->set_unrouted_partition(routed_.first_lost(now));
}

/// The link to itself tells an alert rule that this node is running.
void node_actor::show_links() {
  const auto self = environment_->self.id();
  const auto show = [this, self](uint32_t node) {
    show_link_gauge(system(), "link-up", "1 if the two nodes are connected directly, otherwise 0.",
                    self, node, node == self || links_.is_direct(node) ? 1 : 0);
    show_link_gauge(system(), "link-relay",
                    "Id of the node that relays between the two nodes, or 0 if none does.", self,
                    node, links_.relay_of(node));
  };
  show(self);
  for (const auto& node : map_.node())
    show(node.id());
}

/// Empty unless a broken link that nobody relays separates this node from a leader.
std::string node_actor::why_cut_off() const {
  for (const auto link : links_.broken(now_ms()))
    if (const auto led = std::ranges::find(leaders_, link.node, &leadership::node);
        link.via == 0 && led != leaders_.end())
      return fmt::format("This node has no link to node {}, which leads partition {}.", link.node,
                         led - leaders_.begin());
  return {};
}

/// Both hops must be direct, so a connection passes through one relay at most. The relay has
/// checked the caller's certificate, and vouches for its id.
caf::result<wire_welcome> node_actor::relay(relay_input& x) {
  const auto sender = caf::actor_cast<caf::actor>(current_sender());
  const auto from = std::ranges::find(peers_, sender, &known_peer::connection);
  const auto& [to, hello] = x.call;
  const auto refused = caf::make_error(caf::sec::cannot_connect_to_node);
  if (from == peers_.end() || from->waits || from->who.via != 0 || !hello.connection)
    return refused;
  if (to == environment_->self.id()) {
    if (from->who.node == 0)
      return refused;
    return welcome(hello, {}, from->who.node);
  }
  if (hello.node != from->who.node || !links_.can_relay_to(to))
    return refused;
  auto& relay = from->relays[to];
  if (relay)
    send_exit(relay, caf::exit_reason::user_shutdown);
  relay = spawn<relay_actor>(sender, environment_->peers->at(to),
                             environment_->connections->options.handshake_ms);
  auto promise = make_response_promise();
  promise.delegate(relay, std::move(x));
  return promise;
}

} // namespace touchline::cluster
