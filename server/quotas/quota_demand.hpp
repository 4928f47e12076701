// What a command or an import would add to a league, and whether its quotas have room for that.
#pragma once

#include "messages/league/administration/hosting.hpp"
#include "messages/runtime/catalogue.hpp"
#include "server/quotas/usage_view.hpp"

namespace touchline::server {

/// Keys that the league has already add nothing, so a league that is above a quota can go on using
/// what it has.
struct quota_demand {
  std::set<std::string> teams;
  std::set<std::string> leaving_teams;
  std::set<std::string> competitions;
  /// Divisions that have no key yet.
  uint32_t new_divisions = 0;
  uint32_t players = 0;
  /// A user name; empty for none.
  std::string account;
};

/// Whether a command can add teams, competitions, players or accounts.
bool may_use_quotas(const message_info& info);

quota_demand demand_of(const message_info& info, const google::protobuf::Message& command,
                       const league_inventory& league);

/// Refuses a demand for which one of the quotas has no room.
std::optional<refusal> check_demand(const quota_demand& demand, const league_inventory& league,
                                    const LeagueQuotas& quotas);

} // namespace touchline::server
