// /v1/webhooks: the routes with which a tenant's administrators manage its webhooks.
#pragma once

#include "messages/runtime/webhooks.hpp"
#include "nodes/front/subscriptions/subscription_requests.hpp"
#include "nodes/front/webhooks/webhook_sender.hpp"

namespace touchline::front {

/// Thread safe.
class webhook_routes {
public:
  /// The arguments must outlive it, and the gateway's pools must close before it is destroyed.
  webhook_routes(route_list& routes, gateway& services, webhook_sender& sender);

private:
  using outcome = tl::expected<nlohmann::json, problem>;
  using handler = outcome (webhook_routes::*)(const exchange&, const subscription_query&);

  http_response serve(const exchange& x, handler handle);
  outcome list(const exchange& x, const subscription_query& query);
  outcome create(const exchange& x, const subscription_query& query);
  outcome get(const exchange& x, const subscription_query& query);
  outcome remove(const exchange& x, const subscription_query& query);
  outcome update(const exchange& x, const subscription_query& query);
  outcome replay(const exchange& x, const subscription_query& query);
  outcome rotate(const exchange& x, const subscription_query& query);
  outcome test(const exchange& x, const subscription_query& query);

  outcome change(const exchange& x, const subscription_query& query, WebhookChange order);
  outcome describe(const subscription_query& query, const Subscription& subscription);
  tl::expected<Subscription, problem> find(const exchange& x, const subscription_query& query);
  tl::expected<std::string, problem> read_url(const nlohmann::json& body) const;

  gateway& services_;
  webhook_sender& sender_;
};

} // namespace touchline::front
