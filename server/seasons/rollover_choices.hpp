// The choices of a league's earlier rollover, for the next attempt after it was undone.
#pragma once

#include "messages/league/administration/leagues.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "touchline/entity_access.hpp"

namespace touchline::server {

/// The latest rollover.confirm that followed the season, without its fingerprint and its matches.
/// Placements that only followed the tables follow them again. Empty if there was no rollover.
/// It is read from the league's records, so it is the same for rollovers
/// of earlier releases.
tl::expected<RolloverConfirm, refusal> read_rollover_choices(entity_access& access,
                                                             const RolloverChoicesRequest& request);

} // namespace touchline::server
