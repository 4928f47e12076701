// Turns clubs' answers and approved applications into choices for a rollover.
#pragma once

#include "messages/league/administration/leagues.hpp"
#include "messages/league/competitions/rollover_undo.hpp"
#include "touchline/entity_access.hpp"
#include "touchline/view.hpp"

namespace touchline::server {

/// Adds placements for the teams that leave, change their names or join. A team that `choices`
/// already places is left alone. Blocks.
tl::expected<RolloverConfirm, refusal> with_entry_placements(entity_access& access,
                                                             view_reader& views,
                                                             const RolloverChoicesRequest& asked,
                                                             RolloverConfirm choices);

} // namespace touchline::server
