// Revisions of things that do not count their changes. The history puts them into the commands that
// undo its entries, and the receiving entities check them.
#pragma once

#include "messages/league/clubs/sponsors.hpp"
#include "messages/league/clubs/teams.hpp"
#include "messages/runtime/seen_revision.hpp"

namespace touchline::actors {

/// Of a team's players.
inline uint32_t squad_revision(const TeamDetails& team) {
  TeamDetails part;
  *part.mutable_squad() = team.squad();
  return content_revision(part);
}

/// Of a team's money. Every booking changes it.
inline uint32_t ledger_revision(const TeamDetails& team) {
  TeamDetails part;
  *part.mutable_ledger() = team.ledger();
  *part.mutable_totals() = team.totals();
  return content_revision(part);
}

/// Of the deal with a sponsor in the sponsor manager's state; 0 when there is none.
template <class State>
uint32_t deal_revision(const State& sponsors, const std::string& sponsor) {
  for (const auto& deal : sponsors.deals())
    if (deal.details().sponsor() == sponsor)
      return content_revision(deal);
  return 0;
}

/// Of the suspensions that the league has decided, in a match desk's state.
template <class State>
uint32_t suspensions_revision(const State& desk) {
  State part;
  *part.mutable_suspensions() = desk.suspensions();
  // These follow from results, and are not a change of the decision.
  for (auto& suspension : *part.mutable_suspensions()) {
    suspension.clear_already_played();
    suspension.clear_played_elsewhere();
  }
  return content_revision(part);
}

} // namespace touchline::actors
