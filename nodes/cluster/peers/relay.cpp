#include "nodes/cluster/peers/relay.hpp"

#include <chrono>
#include <string>
#include <utility>

namespace touchline::cluster {

relay_actor::relay_actor(caf::actor_config& config, caf::actor to_caller, caf::actor to_callee,
                         int64_t handshake_ms)
  : event_based_actor{config},
    to_caller_{std::move(to_caller)},
    to_callee_{std::move(to_callee)},
    handshake_ms_{handshake_ms} {}

caf::behavior relay_actor::make_behavior() {
  set_down_handler([this](const caf::down_msg& down) { quit(down.reason); });
  set_default_handler([this](caf::message& content) -> caf::skippable_result {
    pass(std::move(content));
    return caf::delegated<caf::message>{};
  });
  monitor(to_caller_);
  monitor(to_callee_);
  return {[this](relay_input& x) { return open(std::move(x.call)); }};
}

/// A direct connection outlives many relayed ones, and would remember each.
void relay_actor::on_exit() {
  for (auto* other : {&to_caller_, &to_callee_, &caller_, &callee_})
    if (*other)
      demonitor(std::exchange(*other, nullptr));
}

/// Neither end learns the other's handle, because CAF would then route messages to it on its own.
caf::result<wire_welcome> relay_actor::open(wire_relay call) {
  caller_ = std::exchange(call.hello.connection, caf::actor{this});
  monitor(caller_);
  auto promise = make_response_promise();
  request(to_callee_, std::chrono::milliseconds{handshake_ms_}, relay_output{std::move(call)})
    .then(
      [this, promise](wire_welcome& x) mutable {
        if (x.connection) {
          callee_ = std::exchange(x.connection, caf::actor{this});
          monitor(callee_);
        }
        promise.deliver(std::move(x));
        if (!callee_)
          quit();
      },
      [this, promise](caf::error& why) mutable {
        promise.deliver(std::move(why));
        quit();
      });
  return promise;
}

/// What the callee sends before its welcome has arrived is dropped, as on a direct connection.
void relay_actor::pass(caf::message content) {
  const auto from = caf::actor_cast<caf::actor>(current_sender());
  if (callee_ && (from == caller_ || from == callee_))
    send(from == caller_ ? callee_ : caller_, std::move(content));
}

void relay_calls::call(std::shared_ptr<const peer_environment> environment, wire_hello hello,
                       relayed_node route, const caf::actor& to_relay) {
  finish(route.node, nullptr);
  attempts_[route.node]
    = owner_->spawn<peer_actor>(std::move(environment), std::move(hello), to_relay,
                                "node " + std::to_string(route.via), route.node, route.via);
}

void relay_calls::finish(uint32_t node, const caf::actor& connection) {
  if (const auto attempt = attempts_.extract(node); attempt && attempt.mapped() != connection)
    owner_->send_exit(attempt.mapped(), caf::exit_reason::user_shutdown);
}

void relay_calls::cancel_all() {
  while (!attempts_.empty())
    finish(attempts_.begin()->first, nullptr);
}

} // namespace touchline::cluster
