// /v1/subscriptions: the routes of consumers that pull their events.
#pragma once

#include "nodes/front/dispatch/gateway.hpp"
#include "nodes/front/dispatch/gateway_hooks.hpp"
#include "nodes/front/subscriptions/subscription_requests.hpp"
#include "nodes/front/subscriptions/waiting_pulls.hpp"

#include <cstddef>
#include <cstdint>

namespace touchline::front {

/// The events in a page unless the request says otherwise.
inline constexpr size_t default_page_events = 100;

/// The longest time that a request can wait for events.
inline constexpr uint64_t max_pull_wait_ms = 10'000;

/// Thread safe.
class subscription_routes {
public:
  /// The arguments must outlive it, and the gateway's pools must close before it is destroyed.
  subscription_routes(route_list& routes, gateway& services, gateway_hooks& hooks);

  /// Resumes the requests that wait for events, and lets no more wait.
  void close() { waiting_.close(); }

private:
  using outcome = tl::expected<http_response, problem>;
  using handler = outcome (subscription_routes::*)(const exchange&, const subscription_query&);

  route_handler serve_on(job_queue& queue, handler handle);
  outcome create(const exchange& x, const subscription_query& query);
  outcome list(const exchange& x, const subscription_query& query);
  outcome get(const exchange& x, const subscription_query& query);
  outcome remove(const exchange& x, const subscription_query& query);
  outcome acknowledge(const exchange& x, const subscription_query& query);
  outcome replay(const exchange& x, const subscription_query& query);
  outcome seek(const exchange& x, const subscription_query& query, bool is_replay);
  outcome describe(const subscription_query& query, const Subscription& subscription);
  tl::expected<Subscription, problem> find_own(const exchange& x, const subscription_query& query);
  void post_pull(const shared_exchange& x, bool may_wait);
  tl::expected<void, problem> pull(const shared_exchange& x, bool may_wait);

  gateway& services_;
  gateway_hooks& hooks_;
  waiting_pulls waiting_{services_};
};

} // namespace touchline::front
