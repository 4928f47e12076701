// Whether the player in a transfer offer is suspended. Both clubs are told the number of matches,
// but not the reason.
#pragma once

#include "messages/league/clubs/transfers.hpp"
#include "messages/league/matches/match_desk.hpp"

#include <algorithm>
#include <cstdint>
#include <string>

namespace touchline::server {

/// The team that the player would leave. Empty if it is outside the league.
inline const std::string& selling_team(const TransferProposal& offer) {
  return offer.buys() ? offer.with() : offer.team();
}

/// The number of matches that the player has still to miss. `desk` is the selling team's.
inline uint32_t matches_to_miss(const Desk& desk, const TransferProposal& offer) {
  uint32_t most = 0;
  for (const auto& x : desk.suspensions())
    if (!x.player().empty() && x.player() == offer.player())
      most = std::max(most, x.left());
  return most;
}

} // namespace touchline::server
