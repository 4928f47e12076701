// Queries about the signed-in account: its rights, its matches and its links.
#include "actors/league/league_hosting/league_hosting.hpp"
#include "messages/league/administration/own_account.hpp"
#include "messages/league/matches/account_matches.hpp"
#include "messages/runtime/account_name.hpp"
#include "server/accounts/account_matches.hpp"
#include "server/accounts/account_routes.hpp"
#include "server/accounts/reading_links.hpp"
#include "server/shared/gateway/league_query.hpp"

namespace touchline::server {

namespace {

query_result<RightsGet> list_own_rights(const RightsGet&, const league_query& query) {
  auto rights = rights_of(query.who);
  rights.set_public_reads(query.services.base.config.public_reads);
  rights.set_has_cluster(query.services.has_cluster());
  auto& hosting = query.services.hosting;
  if (const auto terms
      = hosting.wait_for(std::string{tenant_of_account(query.who.account())}, rules_timeout_ms)) {
    if ((*terms)->has_suspension())
      rights.set_suspension_reason((*terms)->suspension().reason());
    if (actors::has_limits(actors::effective_quotas(**terms, hosting.configured())))
      rights.set_has_quotas(true);
    if ((*terms)->has_league_name())
      rights.set_sign_up_name((*terms)->league_name());
  }
  return rights;
}

query_result<AccountMatchesRequest> list_own_matches(const AccountMatchesRequest& asked,
                                                     const league_query& query) {
  if (asked.account() != query.who.account() || !is_insider(query.who, asked.pyramid()))
    return refuse(FORBIDDEN,
                  phrase("route.own-matches-only",
                         "An account can only list its own matches, in its own league."));
  return read_account_matches(
    query.access, query.current.views(), query.who, asked,
    [&query](const std::string& address) { return query.services.published.wait_for(address); },
    query.current.now_ms());
}

query_result<LinkList> list_own_links(const LinkList& asked, const league_query& query) {
  auto links = list_links(asked.league(), query);
  if (!links)
    return query.current.reject(links.error());
  return std::move(*links);
}

} // namespace

void add_own_account_queries(application& app) {
  // Every signed-in page waits for the rights, so they never queue behind a query that blocks.
  add_league_query<RightsGet>(app, list_own_rights, {"rights", 1});
  add_league_query<AccountMatchesRequest>(app, list_own_matches,
                                          {"matches", 2, max_waiting_league_reads});
  add_league_query<LinkList>(app, list_own_links, league_pool);
}

} // namespace touchline::server
