// The team manager's internal reads. A cluster takes them only from its own nodes, and only once
// its upgrade is finished. For a command such as `season import --connect`, the same answers are
// worked out from the store, at a cost that grows with the league.
#pragma once

#include "messages/league/administration/league_size.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

/// The answer to league.size, from the store.
tl::expected<LeagueSize, refusal> stored_league_size(entity_access& access,
                                                     const LeagueSizeGet& question);

/// The answer to league.neighbours, from the store.
tl::expected<Neighbours, refusal> stored_neighbours(entity_access& access,
                                                    const NeighbourList& question);

} // namespace touchline::server
