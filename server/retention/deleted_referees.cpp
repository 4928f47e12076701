#include "server/retention/deleted_referees.hpp"

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/runtime/accounts.hpp"
#include "server/shared/reads/joined_tenants.hpp"
#include "touchline/entity_access.hpp"

#include <set>

namespace touchline::server {

namespace {

constexpr std::string_view desk_address_prefix = "match-desk/";

tl::expected<void, refusal> release_at_desk(stored_entities from, entity_client& client,
                                            const std::string& address,
                                            const std::set<std::string>& accounts) {
  const auto desk = from.state<actors::MatchDeskState>(address);
  if (!desk)
    return refuse(UNAVAILABLE, desk.error().text);
  const auto key = address.substr(desk_address_prefix.size());
  RefereeAppoint nobody;
  nobody.set_league(key.substr(0, key.find('/')));
  nobody.set_season(key.substr(key.find('/') + 1));
  for (const auto& match : desk->matches()) {
    if (!accounts.contains(match.appointment().account()) || !is_open(match.fixture()))
      continue;
    nobody.set_number(match.fixture().number());
    // A desk that has switched appointments off, or has lost its season, shows no referees.
    if (auto done = client.ask(nobody);
        !done && done.error().code != CONFLICT && done.error().code != NOT_FOUND)
      return tl::unexpected{std::move(done.error())};
  }
  return {};
}

tl::expected<void, refusal> release_in_tenant(stored_entities from, entity_client& client,
                                              const std::string& tenant,
                                              const std::set<std::string>& accounts) {
  const auto prefix = std::string{desk_address_prefix} + tenant;
  for (const auto separator : {'/', '.'}) {
    const auto desks = from.addresses(prefix + separator);
    if (!desks)
      return refuse(UNAVAILABLE, desks.error().text);
    for (const auto& address : *desks)
      if (auto done = release_at_desk(from, client, address, accounts); !done)
        return done;
  }
  return {};
}

} // namespace

tl::expected<void, refusal> release_deleted_referees(stored_entities from, entity_client& client,
                                                     const std::string& pyramid,
                                                     const Retention& league) {
  if (league.deleted_accounts().empty())
    return {};
  std::set<std::string> accounts;
  for (const auto& account : league.deleted_accounts()) {
    // Loading or restoring the league brings an account back.
    AccountGet question;
    question.set_account(account);
    auto found = client.ask(std::move(question));
    if (!found && found.error().code != NOT_FOUND)
      return tl::unexpected{std::move(found.error())};
    if (!found)
      accounts.insert(account);
  }
  const auto tenants = joined_tenants(from, pyramid);
  if (!tenants)
    return tl::unexpected{tenants.error()};
  for (const auto& tenant : *tenants)
    if (auto done = release_in_tenant(from, client, tenant, accounts); !done)
      return done;
  RetentionRelease release;
  release.set_pyramid(pyramid);
  *release.mutable_accounts() = league.deleted_accounts();
  return client.ask(std::move(release)).map([](const auto&) {});
}

} // namespace touchline::server
