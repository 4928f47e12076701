// Routes about a league's accounts, and about links, each of which is an account that only reads.
#include "server/shared/gateway/route_groups.hpp"

#include "messages/league/privacy/committee.hpp"
#include "messages/league/privacy/link_accounts.hpp"
#include "messages/runtime/account_name.hpp"
#include "messages/runtime/text.hpp"
#include "nodes/front/accounts/account_list.hpp"
#include "nodes/front/api/json_schema.hpp"
#include "server/accounts/reading_links.hpp"

#include <algorithm>

namespace touchline::server {

namespace schemas {

using namespace front::json_schema;

namespace {

json new_link_schema() {
  return object_of(
    {{"name", text("A label that says what the link is for.")},
     {"league", text("The key of the league to read. By default, the account's own league.")},
     {"reads", text("What the link gives access to: calendars (the default), league for "
                    "everything that visitors to a public league can see, or team for one team's "
                    "fixtures at /v1/team-link.")},
     {"team", text("The key of the team, if `reads` is team, which is then the default.")}},
    {"league", "reads", "team"});
}

} // namespace

} // namespace schemas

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
  x->refuse(front::wrong(
    FORBIDDEN,
    phrase(
      "route.cannot-list-accounts",
      "The account {account} cannot list these accounts. Only the league's administrators can.",
      {{"account", excerpt(holder.account())}})));
}

} // namespace

void add_league_account_routes(front::route_list& routes, league_services& services) {
  auto& base = services.base;
  auto list
    = front::describe_account_list("List the accounts of an administrator's league or of a club "
                                   "official's teams, one page at a time");
  list.parameters.insert(
    list.parameters.begin(),
    front::route_parameter{"pyramid", "query", "Only accounts of this league"});
  routes.add({"GET", "/v1/accounts", "account.list", permission::signed_in,
              std::bind_front(serve_account_list, std::ref(base)), std::move(list)});

  const auto links = front::on_queue(services.league_reads, [&base,
                                                             &services](const front::exchange& x) {
    // Only a node's own router knows the revision.
    const auto& router = base.around.routes ? *base.around.routes : base.access.routes();
    return answer_links(
      x.request, x.path.field("link"), *x.holder,
      {base.key, *base.client_for(x.sender()), services.published, router.revisions().application});
  });
  routes.add(
    {"POST", "/v1/links", "link.create", permission::signed_in, links,
     front::route_description{
       .summary = "Create a read-only link for a calendar, a spreadsheet or a team's parents",
       .request = {"NewLink", schemas::new_link_schema()},
       .status = "201",
       .response = {"MadeLink"},
       .messages = {Link::descriptor()}}});
  routes.add({"DELETE", "/v1/links/{link}", "link.revoke", permission::signed_in, links,
              front::route_description{
                .summary = "Revoke a link, so that its key stops working",
                .parameters = {{"link", "path", "The link's ID, as returned by link.list"}},
                .response = {"Link"}}});
}

} // namespace touchline::server
