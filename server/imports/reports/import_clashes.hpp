// Warnings about the double bookings of an import.
#pragma once

#include "nodes/access/league_access.hpp"
#include "server/imports/import_plan.hpp"

namespace touchline::nodes {

/// Adds a note for each double booking, after an undo or if the import adds or moves matches. With
/// `is_preview`, which is only for a division, they have not been added or moved yet. Blocks.
void add_clash_notes(league_access& access, season_update& update, bool is_preview);

} // namespace touchline::nodes
