// A league's quotas and suspension. Address: league-hosting/PYRAMID. It is not one of the league's
// own entities, so undoing, downloading, loading or deleting the league does not change it.
#pragma once

#include "messages/league/administration/hosting.hpp"
#include "touchline/entity.hpp"

namespace touchline::actors {

/// The context "league-hosting". Gateways enforce it, in server/quotas/.
struct league_hosting {
  static constexpr std::string_view kind = "league-hosting";
  using state = LeagueHosting;
  /// The new state.
  using event = LeagueHosting;
  using messages
    = message_list<HostingGet, HostingEnrol, HostingSetQuotas, HostingSuspend, HostingResume>;

  static decided<event> decide(const state&, const HostingGet&, const header&);
  static decided<event> decide(const state&, const HostingEnrol&, const header&);

  /// These three also write to the audit log. Suspending again changes only the reason.
  static decided<event> decide(const state&, const HostingSetQuotas&, const header&);
  static decided<event> decide(const state&, const HostingSuspend&, const header&);
  static decided<event> decide(const state&, const HostingResume&, const header&);

  static void apply(state&, const event&);
};

/// A league's quotas if it had none of its own: those of the settings, and built-in ones if it
/// signed up.
LeagueQuotas default_quotas(const LeagueHosting& league, const LeagueQuotas& configured);

/// The quotas that apply to a league.
LeagueQuotas effective_quotas(const LeagueHosting& league, const LeagueQuotas& configured);

/// Whether any of the quotas is a limit.
bool has_limits(const LeagueQuotas& quotas);

} // namespace touchline::actors
