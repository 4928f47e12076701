// Routes for load balancers and Prometheus.
#include "nodes/cluster/reads/replica_reads.hpp"
#include "nodes/front/http/common_phrases.hpp"
#include "nodes/front/operations/tenant_series.hpp"
#include "nodes/front/routes/built_in_routes.hpp"
#include "nodes/front/webhooks/webhook_sender.hpp"
#include "text/percent_encoding.hpp"

namespace touchline::front {

namespace {

http_response uncached_text(std::string body, const char* type = "text/plain; charset=utf-8") {
  http_response out;
  out.body = std::move(body);
  out.set("Content-Type", type);
  out.set("Cache-Control", "no-store");
  return out;
}

std::optional<std::string> why_unready(const gateway& services, bool is_about_node) {
  const auto& node = services.around;
  if (services.is_draining)
    return server_stopping();
  if (node.is_stalled && node.is_stalled())
    return "This node has stalled: its disk is not responding.";
  if (auto why = node.routes ? node.routes->suspension() : ""; !why.empty())
    return why;
  if (auto why = services.access.failure())
    return why->text;
  const auto readiness = node.replicas ? node.replicas->readiness : nullptr;
  const auto leaderless = services.access.partition_without_leader();
  if (is_about_node && readiness) {
    if (auto why = readiness->why_unready(); !why.empty())
      return why;
  } else if (leaderless) {
    return "Partition " + std::to_string(*leaderless)
           + " has no leader that this gateway can reach.";
  }
  // Commands use the node's connections, which a firewall can block while the gateway's own work.
  if (const auto partition
      = readiness && !leaderless ? readiness->unrouted_partition() : std::nullopt)
    return "This node has no link to the leader of partition " + std::to_string(*partition) + '.';
  if (node.is_held_back())
    return "This node has not found a leader since it started.";
  return std::nullopt;
}

} // namespace

void add_health_routes(route_list& routes, gateway& services, gateway_hooks& hooks,
                       const event_hub& events, const webhook_sender& webhooks) {
  auto add = [&routes](const std::string& name, route_handler handler) {
    routes.add({"GET", '/' + name, name, permission::anyone, std::move(handler), outside_api})
      .is_rate_limited
      = false;
  };
  add("livez", [](const shared_exchange& x) { x->respond(uncached_text("ok\n")); });
  add("readyz", [&services](const shared_exchange& x) {
    if (auto why = why_unready(services, take_parameter(x->request.query, "scope") == "node"))
      return x->refuse(wrong(UNAVAILABLE, std::move(*why)));
    x->respond(uncached_text("ok\n"));
  });
  add("metrics", [&services, &hooks, &events, &webhooks](const shared_exchange& x) {
    auto text = services.metrics.text(services.client,
                                      services.server ? services.server() : server_statistics{},
                                      events.statistics(), [&](caf::actor_system& system) {
                                        services.pools.show_metrics(system);
                                        services.views.show_metrics(system);
                                        services.queries.show_metrics(system);
                                        webhooks.show_metrics(system);
                                        hooks.show_metrics(system);
                                      });
    filter_tenant_series(services, hooks, x, std::move(text), [x](std::string shown) {
      x->respond(uncached_text(std::move(shown), "text/plain; version=0.0.4; charset=utf-8"));
    });
  });
}

} // namespace touchline::front
