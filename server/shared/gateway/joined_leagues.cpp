#include "server/shared/gateway/joined_leagues.hpp"

#include "actors/league/pyramid/league_description.hpp"
#include "messages/league/privacy/committee.hpp"
#include "messages/league/pyramid.hpp"
#include "messages/runtime/account_name.hpp"
#include "server/shared/structure/rules_view.hpp"
#include "touchline/http_problem.hpp"

#include <algorithm>

namespace touchline::server {

namespace {

struct organisation {
  /// The leagues besides the one that was asked about.
  std::vector<std::string> joined;
  carried_places carried;
  /// The teams whose officials have lost their rights, as "PYRAMID/TEAM".
  std::set<std::string> left;
  /// The present and former keys of each division whose key changed when its league was joined.
  std::vector<std::vector<std::string>> division_keys;
  bool has_unknown_rules = false;
};

/// Empty if they cannot be read.
RulesRow rules_for_rights(front::lookup_source& from, const std::string& key, organisation& out) {
  auto found = from.read_views({"pyramid/" + key, "team-manager/" + key},
                               [&key](view_reader& x) { return read_league_rules(x, key); });
  if (!found) {
    from.mark_provisional();
    out.has_unknown_rules = true;
  }
  return std::move(found).value_or(RulesRow{});
}

/// Two leagues are joined only if both say so: one names the other in `joined_to`, and is listed
/// among its divisions.
tl::expected<organisation, http_problem> read_organisation(front::lookup_source& from,
                                                           const std::string& address) {
  const auto own = pyramid_of_address(address);
  organisation out;
  auto head = rules_for_rights(from, own, out);
  if (!head.league().joined_to().empty())
    head = rules_for_rights(from, head.league().joined_to(), out);
  const auto& league = head.league();
  const auto members = actors::member_pyramids(league);
  if (league.pyramid() != own && std::ranges::count(members, own) == 0)
    return out;
  const auto add = [&](const std::string& key, const RulesRow& rules) {
    if (key != own)
      out.joined.push_back(key);
    // Unless pyramid.update has described the league, officials keep their rights, as in release
    // 0.2.
    if (!league.divisions().empty() && !league.automatic_rollover())
      for (const auto& team : rules.left())
        out.left.insert(std::string{key}.append("/").append(team));
  };
  add(league.pyramid(), head);
  for (const auto& x : league.divisions())
    if (!x.former_keys().empty())
      out.division_keys.emplace_back(x.former_keys().begin(), x.former_keys().end())
        .push_back(x.league());
  for (const auto& key : members) {
    const auto member = rules_for_rights(from, key, out);
    if (member.league().joined_to() != league.pyramid())
      continue;
    add(key, member);
    for (const auto& x : member.carried())
      out.carried[team_id(league.pyramid(), key, x.team())]
        = {std::string{pyramid_of(x.to_league())}, x.to_team()};
  }
  return out;
}

constexpr front::lookup<organisation> organisation_lookup{"organisation", read_organisation};

tl::expected<Grant, http_problem> grant_in(const organisation& x, Grant grant) {
  // Their teams may have left the league.
  if (grant.role() == TEAM_OWNER && x.has_unknown_rules)
    return tl::unexpected{problem_of(UNAVAILABLE, records_unavailable())};
  const auto teams = present_teams(grant, x.joined, x.carried);
  const auto has_left
    = [&x](const team_place& y) { return x.left.contains(y.pyramid + '/' + y.team); };
  const bool has_no_team
    = grant.role() == TEAM_OWNER && !teams.empty() && std::ranges::all_of(teams, has_left);
  if (has_no_team && grant.duties().empty())
    return tl::unexpected{problem_of(
      FORBIDDEN, phrase("route.teams-have-left",
                        "The account {account, api} no longer has access, because its teams "
                        "have left the league. Contact a league administrator.",
                        {{"account", grant.account()}}))};
  // A committee role does not depend on the holder's club.
  if (has_no_team) {
    grant.set_role(VIEWER);
    grant.clear_teams();
  }
  extend_rights(grant, x.joined, x.carried);
  const auto is_own = [&grant](const std::string& key) { return is_secretary_of(grant, key); };
  for (const auto& keys : x.division_keys)
    if (std::ranges::any_of(keys, is_own))
      for (const auto& key : keys)
        grant.add_duties(std::string{secretary_duty_prefix}.append(key));
  return grant;
}

} // namespace

void extend_grant(front::lookup_cache& cache, Grant stored, front::grant_callback done) {
  const std::string own{tenant_of_account(stored.account())};
  if (own.empty())
    return done(std::move(stored));
  cache.find(organisation_lookup, "pyramid/" + own, front::consistency::leader,
             [grant = std::move(stored), done = std::move(done)](const auto& found) {
               done(found.and_then([&grant](const auto& x) { return grant_in(*x, grant); }));
             });
}

tl::expected<Grant, http_problem> wait_for_extended_grant(front::lookup_cache& cache,
                                                          Grant stored) {
  const std::string own{tenant_of_account(stored.account())};
  const auto found
    = cache.wait_for(organisation_lookup, "pyramid/" + own, front::consistency::leader);
  if (!found)
    return tl::unexpected{found.error()};
  return grant_in(**found, std::move(stored));
}

} // namespace touchline::server
