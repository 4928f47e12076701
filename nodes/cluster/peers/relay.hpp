// Connections through a third node, for two processes whose own link is broken. Both ends are
// ordinary `peer_actor`s. Their windows apply from end to end, so the relay holds no more than
// those allow.
#pragma once

#include "nodes/cluster/peers/link_map.hpp"
#include "nodes/cluster/peers/peer_actor.hpp"

#include <caf/event_based_actor.hpp>

#include <cstdint>
#include <map>
#include <memory>

namespace touchline::cluster {

/// The middle of one relayed connection. Takes a `relay_input`, and then passes every message of
/// one end to the other. Exits when an end, or the connection to either, does.
class relay_actor : public caf::event_based_actor {
public:
  /// Takes this node's direct connections to the caller and to the node that it calls.
  relay_actor(caf::actor_config& config, caf::actor to_caller, caf::actor to_callee,
              int64_t handshake_ms);

  caf::behavior make_behavior() override;
  void on_exit() override;

  const char* name() const override { return "touchline.relay"; }

private:
  caf::result<wire_welcome> open(wire_relay call);
  void pass(caf::message content);

  caf::actor to_caller_;
  caf::actor to_callee_;
  int64_t handshake_ms_;
  /// The two ends, in their own processes.
  caf::actor caller_;
  caf::actor callee_;
};

/// The attempts of a node or a client to open relayed connections; at most one for each node.
/// Belongs to the owner of the connections.
class relay_calls {
public:
  explicit relay_calls(caf::event_based_actor* owner) : owner_{owner} {}

  /// `to_relay` is the direct connection to `route.via`. The owner gets `peer_up` on success.
  void call(std::shared_ptr<const peer_environment> environment, wire_hello hello,
            relayed_node route, const caf::actor& to_relay);

  /// Ends the attempt for a node, unless that attempt is its new `connection`.
  void finish(uint32_t node, const caf::actor& connection);

  void cancel_all();

private:
  caf::event_based_actor* owner_;
  std::map<uint32_t, caf::actor> attempts_;
};

} // namespace touchline::cluster
