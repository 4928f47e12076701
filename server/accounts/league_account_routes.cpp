// The league's uses of the gateway's own list of accounts and sign-in.

#include "messages/league/privacy/committee.hpp"
#include "messages/league/privacy/link_accounts.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/account_list.hpp"
#include "nodes/front/accounts/credentials.hpp"
#include "nodes/front/dispatch/password_messages.hpp"
#include "nodes/front/queries/route_messages.hpp"
#include "nodes/security/password.hpp"
#include "server/accounts/account_routes.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>

namespace touchline::server {

namespace {

/// A team owner sees the accounts of their own clubs, without private details.
bool show_to_colleague(const Grant& holder, AccountDetails& x) {
  x.clear_locks();
  if (x.account() != holder.account()) {
    x.clear_mail();
    x.clear_without_mail();
    x.clear_second_factor();
  }
  // A link for parents has a team too.
  return x.role() != VIEWER && std::ranges::any_of(x.teams(), [&](const std::string& team) {
           return acts_for(holder, tenant_of_account(x.account()), team);
         });
}

/// A competition secretary sees the names of the people who can be appointed as referees.
bool show_to_secretary(const Grant& holder, AccountDetails& x) {
  if (show_to_colleague(holder, x))
    return true;
  AccountDetails shown;
  shown.set_account(x.account());
  shown.set_name(x.name());
  shown.set_role(x.role());
  shown.set_active(x.active());
  shown.set_suspended(x.suspended());
  *shown.mutable_teams() = x.teams();
  *shown.mutable_duties() = x.duties();
  x.Swap(&shown);
  return x.account().find(link_account_part) == std::string::npos;
}

void serve_account_list(front::gateway& services, const front::shared_exchange& x) {
  auto query = front::read_account_query(x->request, "pyramid");
  if (!query)
    return x->refuse(query.error());
  const auto& holder = *x->holder;
  const auto own = tenant_of_account(holder.account());
  if (query->tenant.empty() && !query->is_global)
    query->tenant = own;
  // The colleagues of an official of no league belong to no league either.
  if (holder.role() == TEAM_OWNER && query->tenant.empty())
    query->is_global = true;
  if (is_secretary_in(holder, query->tenant))
    return front::list_accounts(services, x, *query,
                                std::bind_front(show_to_secretary, std::cref(holder)));
  if (holder.role() == TEAM_OWNER && belongs_to(holder, query->tenant))
    return front::list_accounts(services, x, *query,
                                std::bind_front(show_to_colleague, std::cref(holder)));
  if (sees_all(holder, query->tenant))
    return front::list_accounts(services, x, *query);
  x->refuse(problem_of(
    FORBIDDEN,
    phrase(
      "route.cannot-list-accounts",
      "The account {account} cannot list these accounts. Only the league's administrators can.",
      {{"account", excerpt(holder.account())}})));
}

} // namespace

void add_account_list_route(front::route_list& routes, league_services& services) {
  auto& base = services.base;
  auto list
    = front::describe_account_list("List the accounts of an administrator's league or of a club "
                                   "official's teams, one page at a time");
  list.parameters.insert(list.parameters.begin(),
                         route_parameter{"pyramid", "query", "Only accounts of this league"});
  routes.add({"GET", "/v1/accounts", "account.list", permission::signed_in,
              std::bind_front(serve_account_list, std::ref(base)), std::move(list)});
}

std::optional<http_problem> check_password_field(const std::string& password) {
  if (auto why = nodes::check_password(password))
    return problem_of(INVALID_ARGUMENT, *why, "password");
  return std::nullopt;
}

route_response sign_in_new_account(const league_query& query, const std::string& account,
                                   uint64_t invitation, const std::string& password,
                                   const refusal& if_used) {
  const auto& base = query.services.base;
  const auto& x = query.exchange();
  const auto client
    = base.client_for(front::password_origin(base, x, account, front::own_network(x.request.peer)));
  nodes::authentication accounts{*client, base.key, base.time};
  const auto done
    = accounts.activate(nodes::invitation_code(base.key, {account, invitation}), password);
  if (done)
    spdlog::info("account {} signed up from {}", account, excerpt(x.request.peer));
  else if (done.error().code != CONFLICT)
    return problem_response(problem_of(done.error()));
  const auto token = accounts.log_in(account, password);
  if (token)
    return front::to_route_response(front::token_response(*token, base.key));
  return problem_response(token.error().code == UNAUTHENTICATED
                            ? problem_of(if_used)
                            : front::password_problem(token.error(), accounts));
}

} // namespace touchline::server
