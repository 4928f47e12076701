#include "server/retention/deleted_referees.hpp"

#include "actors/league/match_desk/match_desk.pb.h"
#include "messages/league/matches/match_rules.hpp"
#include "messages/league/matches/match_sheets.hpp"
#include "messages/runtime/accounts.hpp"
#include "nodes/application/installed_application.hpp"
#include "nodes/backup/restore/tenant_rules.hpp"
#include "nodes/records/stored_state.hpp"
#include "touchline/entity_access.hpp"

#include <set>

namespace touchline::server {

namespace {

constexpr std::string_view desk_address_prefix = "match-desk/";
constexpr int64_t release_settle_ms = 5'000;

tl::expected<void, refusal> release_at_desk(const storage::store& from, actors::client& client,
                                            const std::string& address,
                                            const std::set<std::string>& accounts) {
  const auto desk = nodes::read_state_of<actors::MatchDeskState>(from, address);
  if (!desk)
    return refuse(UNAVAILABLE, desk.error());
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

tl::expected<void, refusal> release_in_tenant(const storage::store& from, actors::client& client,
                                              const std::string& tenant,
                                              const std::set<std::string>& accounts) {
  const auto prefix = std::string{desk_address_prefix} + tenant;
  for (const auto separator : {'/', '.'}) {
    const auto desks = nodes::addresses_with(from, prefix + separator);
    if (!desks)
      return refuse(UNAVAILABLE, desks.error());
    for (const auto& address : *desks)
      if (auto done = release_at_desk(from, client, address, accounts); !done)
        return done;
  }
  return {};
}

} // namespace

tl::expected<void, refusal> release_deleted_referees(nodes::league_access& access,
                                                     actors::client& client,
                                                     const std::string& pyramid,
                                                     const Retention& league) {
  if (league.deleted_accounts().empty())
    return {};
  // Makes the latest appointments readable. Another league's flows may be stuck.
  access.settle(release_settle_ms);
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
  const auto tenants
    = nodes::extension<nodes::tenant_rules>().joined_tenants(access.store(), pyramid);
  if (!tenants)
    return tl::unexpected{tenants.error()};
  for (const auto& tenant : *tenants)
    if (auto done = release_in_tenant(access.store(), client, tenant, accounts); !done)
      return done;
  RetentionRelease release;
  release.set_pyramid(pyramid);
  *release.mutable_accounts() = league.deleted_accounts();
  return client.ask(std::move(release)).map([](const Retention&) {});
}

} // namespace touchline::server
