// The actor front/NODE, through which nodes, programs and the shell reach a gateway.
#pragma once

#include <caf/actor.hpp>

#include <atomic>
#include <cstdint>
#include <functional>
#include <string>

namespace touchline::cluster {
class GatewayRequest;
class Reply;
} // namespace touchline::cluster

namespace touchline::front {

class event_hub;
class gateway_hooks;
struct gateway;

/// Reports the gateway's state itself, and hands queries and reads of views to bounded queues.
class gateway_actor {
public:
  /// The arguments must stay valid until `stop`.
  gateway_actor(gateway& services, gateway_hooks& hooks, const event_hub& events);
  gateway_actor(const gateway_actor&) = delete;
  gateway_actor& operator=(const gateway_actor&) = delete;
  ~gateway_actor() { stop(); }

  /// Spawns the actor and registers it with the gateway's node, if it has one.
  void start(std::string url);

  /// Ends the actor. Its open requests fail, so the nodes try another gateway.
  void stop();

  /// Counts a request for the columns Handled and Idle of `actors`. Thread safe.
  void note_request();

private:
  /// Can be called on any thread.
  using reply_callback = std::function<void(cluster::Reply)>;

  caf::behavior behaviour(caf::event_based_actor* self);
  void serve(const cluster::GatewayRequest& x, const reply_callback& then);
  void answer_query(const cluster::GatewayRequest& x, const reply_callback& then);
  cluster::Reply status() const;

  gateway& services_;
  gateway_hooks& hooks_;
  const event_hub& events_;
  std::string url_;
  std::atomic<uint64_t> requests_ = 0;
  std::atomic<int64_t> last_request_ms_;
  /// Only the actor uses it.
  uint64_t last_id_ = 0;
  caf::actor actor_;
};

} // namespace touchline::front
