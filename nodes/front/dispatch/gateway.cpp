#include "nodes/front/dispatch/gateway.hpp"

#include "nodes/front/api/gateway_extension.hpp"

namespace touchline::front {

gateway::gateway(nodes::league_access& cluster, const nodes::identity_key& cluster_key,
                 const front_configuration& settings, const front_surroundings& surroundings)
  : access{cluster},
    key{cluster_key},
    time{*surroundings.time},
    config{settings},
    around{surroundings},
    routes{[&settings](const message_info& info) {
      return installed_gateway_extension().serves(info, settings);
    }},
    metrics{cluster.system(), around.node},
    limiter{config.rate},
    reads{std::make_unique<async_client>(cluster.system(), cluster.routes(), time, config.client)},
    commands{around.routes
               ? std::make_unique<async_client>(*around.node, *around.routes, time, config.client)
               : nullptr},
    client{*reads, commands ? *commands : *reads, time, config.breaker, tenants},
    replicas{around.replicas ? std::make_unique<replica_client>(around.replicas, pools.replicas,
                                                                config.max_staleness_ms)
                             : nullptr},
    reader{cluster, client, replicas.get()},
    tokens{client, key, time, config.token_memory_ms} {}

shared_exchange gateway::begin(http_request request, reply_function reply) {
  return std::make_shared<exchange>(
    exchange{std::move(request), std::move(reply), metrics, request_trace{around.traces}, config});
}

std::unique_ptr<actors::client> gateway::client_for(const origin& by) const {
  actors::client_options options;
  options.deadline_ms = config.client.request_ms;
  auto out = std::make_unique<actors::client>(access.system(), access.routes(), time, options);
  out->speak_for(by);
  return out;
}

std::string gateway::caller_of(const exchange& x, const std::optional<std::string>& token) {
  auto caller = token ? tokens.caller_of(*token) : std::nullopt;
  return caller ? std::move(*caller) : "address " + x.request.peer;
}

int64_t gateway::count_request(const exchange& x, const std::optional<std::string>& token) {
  return x.is_counted ? 0 : limiter.take(caller_of(x, token), time.steady_ms());
}

bool gateway::admit(exchange& x, const std::optional<std::string>& token) {
  auto wait_ms = count_request(x, token);
  if (wait_ms == 0)
    return true;
  auto why = wrong(
    OVERLOADED,
    phrase("http.rate-limit",
           "Too many requests: the limit is {limit} per second. Wait a moment and try again.",
           {{"limit", config.rate.per_second}}));
  why.retry_after_ms = wait_ms;
  x.refuse(why);
  return false;
}

void gateway::close() {
  queries.close();
  pools.finish_requests();
  // Lookups that wait for a replica then fail at once.
  if (replicas)
    replicas->close();
  pools.close();
  // Answers to reads can still lead to commands.
  reads.reset();
  commands.reset();
}

} // namespace touchline::front
