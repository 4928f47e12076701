#include "nodes/front/dispatch/authorization.hpp"

#include "messages/runtime/catalogue_check.hpp"
#include "messages/runtime/permissions.hpp"
#include "nodes/cluster/admin/operator_gate.hpp"
#include "nodes/front/operations/audited_requests.hpp"

namespace touchline::front {

namespace {

void check_token(gateway& services, gateway_hooks& hooks, const std::string& token,
                 grant_callback done) {
  services.tokens.authenticate(
    token, [&hooks, done = std::move(done)](tl::expected<Grant, problem> grant) mutable {
      if (!grant || is_service(grant->account()))
        return done(std::move(grant));
      hooks.complete_grant(std::move(*grant), std::move(done));
    });
}

/// A service token is valid only on the routes of its messages.
problem service_on_custom_route(const Grant& who) {
  return problem_of(beyond_service_token(who.account(), "this route"));
}

/// Calls `then` for an admitted visitor, and tells any other to sign in.
void receive_visitor(exchange& x, bool is_admitted, const std::function<void()>& then) {
  if (!is_admitted)
    return x.refuse(wrong(UNAUTHENTICATED, phrase("http.sign-in", "You need to sign in first.")));
  x.is_for_everybody = true;
  x.holder = Grant{};
  x.holder->set_role(VIEWER);
  then();
}

} // namespace

void authenticate(gateway& services, gateway_hooks& hooks, const shared_exchange& x,
                  std::function<void()> then) {
  const auto token = gatekeeper::token_of(x->request);
  std::optional<tl::expected<grant_source, problem>> from_url;
  if (!token && !x->url_credential.empty())
    from_url = hooks.accept_url_credential(*x);
  const bool uses_url = from_url && *from_url;
  x->is_for_everybody = !token && !uses_url && x->is_reading && services.config.public_reads;
  if (!services.admit(*x, token))
    return;
  if (x->where.found && is_sign_in(*x->where.found->info->descriptor))
    return then();
  if (x->is_for_everybody || (!token && !from_url && !x->is_reading))
    return receive_visitor(*x, x->is_for_everybody, then);
  if (!token && !from_url)
    return hooks.admit_visitor(
      x, [x, then = std::move(then)](bool is_admitted) { receive_visitor(*x, is_admitted, then); });
  auto go_on = [&services, x, token, then = std::move(then)](tl::expected<Grant, problem> grant) {
    if (!grant)
      return x->refuse(grant.error());
    x->holder = std::move(*grant);
    if (token)
      audit_operator_action(services, *x, *token);
    then();
  };
  if (token)
    return check_token(services, hooks, *token, std::move(go_on));
  if (uses_url)
    return from_url->value()(std::move(go_on));
  x->refuse(from_url->error());
}

void authorize(gateway& services, gateway_hooks& hooks, const shared_exchange& x,
               const custom_route& route) {
  if (route.allowed == permission::anyone) {
    if (!route.is_rate_limited || services.admit(*x, std::nullopt))
      route.handle(x);
    return;
  }
  x->is_reading = route.allowed == permission::reader;
  authenticate(services, hooks, x, [x, &route] {
    if (is_service(x->holder->account()))
      return x->refuse(service_on_custom_route(*x->holder));
    if (route.allowed == permission::operators)
      if (auto why
          = cluster::check_authority(cluster::authority_of(*x->holder), cluster::need::look))
        return x->refuse(problem_of(*why));
    route.handle(x);
  });
}

grant_source grant_source_of(gateway& services, gateway_hooks& hooks, const exchange& x) {
  if (auto token = gatekeeper::token_of(x.request))
    return [&services, &hooks, token = std::move(*token)](grant_callback done) {
      check_token(services, hooks, token,
                  [done = std::move(done)](tl::expected<Grant, problem> grant) {
                    if (grant && is_service(grant->account()))
                      return done(tl::unexpected{service_on_custom_route(*grant)});
                    done(std::move(grant));
                  });
    };
  return x.url_credential.empty() ? grant_source{}
                                  : hooks.accept_url_credential(x).value_or(grant_source{});
}

} // namespace touchline::front
