// The services that all routes of a running gateway share.
#pragma once

#include "nodes/access/league_access.hpp"
#include "nodes/front/accounts/gatekeeper.hpp"
#include "nodes/front/client/guarded_client.hpp"
#include "nodes/front/client/read_client.hpp"
#include "nodes/front/dispatch/exchange.hpp"
#include "nodes/front/dispatch/gateway_pools.hpp"
#include "nodes/front/front_surroundings.hpp"
#include "nodes/front/queries/query_pools.hpp"
#include "nodes/front/views/view_keeper.hpp"

#include <atomic>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace touchline::front {

/// Thread safe.
struct gateway {
  /// `cluster` must outlive it.
  gateway(nodes::league_access& cluster, const nodes::identity_key& cluster_key,
          const front_configuration& settings, const front_surroundings& surroundings);
  ~gateway() { close(); }

  /// Starts an exchange.
  shared_exchange begin(http_request request, reply_function reply);

  /// A blocking client that speaks for `by`. It belongs to one thread.
  std::unique_ptr<actors::client> client_for(const origin& by) const;

  /// The name under which limits count a caller: the account of a valid token, else the address.
  std::string caller_of(const exchange& x, const std::optional<std::string>& token);

  /// Counts a request against the rate limit. Returns the milliseconds to wait; 0 within the limit.
  int64_t count_request(const exchange& x, const std::optional<std::string>& token);

  /// The same, but beyond the limit it refuses the request and returns false.
  bool admit(exchange& x, const std::optional<std::string>& token);

  /// Finishes the pools' jobs, and answers the messages that are under way.
  void close();

  nodes::league_access& access;
  /// Signs tokens and invitations.
  const nodes::identity_key key;
  const actors::clock& time;
  const front_configuration config;
  const front_surroundings around;
  /// The routes of the catalogue.
  const route_table routes;
  front_metrics metrics;
  rate_limiter limiter;
  known_tenants tenants;
  /// Set before the first request; for the metrics.
  std::function<server_statistics()> server;
  std::atomic<bool> is_draining = false;
  gateway_pools pools;
  std::unique_ptr<async_client> reads;
  /// Null if commands use `reads` too.
  std::unique_ptr<async_client> commands;
  /// Sends messages without blocking.
  guarded_client client;
  /// Null on a single server.
  const std::unique_ptr<replica_client> replicas;
  /// Sends reads at a consistency level.
  read_client reader;
  gatekeeper tokens;
  view_keeper views{access, around.views, around.node, around.link};
  query_pools queries{pools};
};

} // namespace touchline::front
