// Assembles the HTTP gateway from its parts. Knows nothing of sockets.
#pragma once

#include "nodes/front/accounts/first_account.hpp"
#include "nodes/front/dispatch/dispatcher.hpp"
#include "nodes/front/events/event_hub.hpp"
#include "nodes/front/operations/gateway_actor.hpp"
#include "nodes/front/subscriptions/subscription_routes.hpp"
#include "nodes/front/webhooks/webhook_routes.hpp"

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline::front {

/// Answers requests, each at once or when the cluster has answered. Thread safe; never blocks.
class front_service {
public:
  /// `league` must outlive it. `key` is the cluster's, `version` the application's.
  front_service(nodes::league_access& league, const nodes::identity_key& key,
                const front_configuration& config, const std::string& version,
                const front_surroundings& around = {});
  front_service(const front_service&) = delete;
  front_service& operator=(const front_service&) = delete;

  /// Answers what is under way.
  ~front_service();

  void handle(http_request request, reply_function reply) {
    actor_.note_request();
    dispatcher_.handle(std::move(request), std::move(reply));
  }

  /// See `server_options::upload_limit`.
  size_t upload_limit(const http_request& head);

  /// See `server_options::share_of`.
  actors::share_key share_of(const http_request& request);

  /// The hand-written routes: the built-in ones and the application's.
  const route_list& custom_routes() const noexcept { return routes_; }

  /// Why the application's routes cannot be served, if so.
  std::optional<std::string> check_routes() const {
    return route_clash_ ? route_clash_ : routes_.find_conflict(services_.routes);
  }

  /// Where the connections are counted, for the metrics.
  void watch(std::function<server_statistics()> server) { services_.server = std::move(server); }

  /// Makes the gateway reachable through its node. Call `watch` first.
  void start_actor(std::string url) { actor_.start(std::move(url)); }

  /// From now on /readyz says that a load balancer must look elsewhere; requests are answered as
  /// before.
  void begin_drain() { services_.is_draining = true; }

  /// The code for the first account while nobody has one; nothing later, or when that cannot be
  /// found out. Waits for the cluster.
  std::optional<std::string> first_code();

  /// Tells the clients of streams to connect elsewhere.
  void end_streams() { events_->end_all(); }

private:
  gateway services_;
  const std::shared_ptr<gateway_hooks> hooks_;
  /// If the constructor throws, the hooks' jobs must still end before the hooks do.
  const std::unique_ptr<gateway, void (*)(gateway*)> closes_services_{
    &services_, [](gateway* x) { x->close(); }};
  message_handler messages_;
  first_account first_;
  std::unique_ptr<event_hub> events_;
  route_list routes_;
  std::optional<std::string> route_clash_;
  subscription_routes subscriptions_{routes_, services_, *hooks_};
  webhook_sender webhook_sender_{services_, *hooks_};
  webhook_routes webhooks_{routes_, services_, webhook_sender_};
  dispatcher dispatcher_;
  gateway_actor actor_{services_, *hooks_, *events_};
};

} // namespace touchline::front
