#include "nodes/front/front_service.hpp"

#include "messages/runtime/account_name.hpp"
#include "nodes/front/api/gateway_extension.hpp"
#include "nodes/front/api/openapi.hpp"
#include "nodes/front/dispatch/request_share.hpp"
#include "nodes/front/http/packed_text.hpp"
#include "nodes/front/queries/application_routes.hpp"
#include "nodes/front/routes/built_in_routes.hpp"

#include <mutex>

namespace touchline::front {

namespace {

std::shared_ptr<gateway_hooks> start_hooks(gateway& services) {
  auto own = installed_gateway_extension().start(services);
  return own ? own : std::make_shared<gateway_hooks>();
}

/// The first request builds the document, which would otherwise be a third of the startup time.
void add_openapi_route(route_list& routes, const route_table& table, const std::string& version) {
  struct lazy_document {
    std::once_flag once;
    std::optional<packed_text> text;
  };
  auto serve = [&routes, &table, version,
                document = std::make_shared<lazy_document>()](const shared_exchange& x) {
    std::call_once(document->once, [&] {
      document->text.emplace(openapi_document(table, routes, version).dump(), "application/json");
    });
    x->is_for_everybody = true;
    x->respond(document->text->response(x->request));
  };
  routes.add({"GET", "/openapi.json", "openapi.json", permission::anyone, serve, outside_api})
    .is_rate_limited
    = false;
}

} // namespace

front_service::front_service(nodes::league_access& league, const nodes::identity_key& key,
                             const front_configuration& config, const std::string& version,
                             const front_surroundings& around)
  : services_{league, key, config, around},
    hooks_{start_hooks(services_)},
    messages_{services_, *hooks_},
    first_{services_},
    events_{std::make_unique<event_hub>(
      league, config.events,
      [this](const std::string& address) { return hooks_->view_of(address); })},
    dispatcher_{services_, *hooks_, messages_, routes_} {
  add_health_routes(routes_, services_, *hooks_, *events_, webhook_sender_);
  add_cluster_routes(routes_, services_);
  add_flow_routes(routes_, services_, *hooks_);
  add_account_routes(routes_, services_, first_);
  add_sign_in_routes(routes_, services_);
  add_event_routes(routes_, services_, *hooks_, *events_);
  add_page_routes(routes_);
  add_openapi_route(routes_, services_.routes, version);
  hooks_->add_routes(routes_, messages_);
  route_clash_ = add_application_routes(routes_, services_, *hooks_);
  services_.views.start();
}

/// Only the token's signature can be checked without waiting. The route checks the rest.
size_t front_service::upload_limit(const http_request& head) {
  const auto token = gatekeeper::token_of(head);
  const auto account = token ? services_.tokens.account_of(*token) : std::nullopt;
  if (!account || !tenant_of_account(*account).empty())
    return 0;
  for (const auto& route : routes_.all)
    if (route.method == head.method && route.path == head.path)
      return route.upload_bytes;
  return 0;
}

actors::share_key front_service::share_of(const http_request& request) {
  return share_of_request(services_, *hooks_, request);
}

front_service::~front_service() {
  dispatcher_.close();
  actor_.stop();
  services_.views.close();
  // Their jobs can open event streams.
  services_.queries.close();
  // These wait for answers about rights, so they end before the clients do.
  events_.reset();
  subscriptions_.close();
  webhook_sender_.close();
  hooks_->close();
  services_.close();
}

std::optional<std::string> front_service::first_code() {
  auto open = first_.is_open();
  return open && *open ? std::optional{first_.code()} : std::nullopt;
}

} // namespace touchline::front
