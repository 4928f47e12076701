#include "nodes/front/dispatch/request_share.hpp"

#include "messages/runtime/access_policy.hpp"
#include "nodes/front/http/network_list.hpp"

namespace touchline::front {

actors::share_key share_of_account(const std::string& account) {
  return {actors::share_kind::accounts, policy().tenant_of("identity/" + account)};
}

actors::share_key share_of_request(gateway& services, const gateway_hooks& hooks,
                                   const http_request& request) {
  if (const auto token = gatekeeper::token_of(request)) {
    if (nodes::is_service_token(*token) && services.tokens.caller_of(*token))
      return {actors::share_kind::accounts};
    if (const auto account = services.tokens.account_of(*token))
      return share_of_account(*account);
  }
  const auto tenant = hooks.tenant_in_url(request);
  if (!tenant.empty() || request.method == "GET" || request.method == "HEAD")
    return services.tenants.visitors_of(tenant);
  // Anybody can type an official's user name, so a sign-in must not count against its tenant.
  return {actors::share_kind::network,
          own_network(client_address(services.config.trusted_proxies, request.peer,
                                     request.header("x-forwarded-for")))};
}

} // namespace touchline::front
