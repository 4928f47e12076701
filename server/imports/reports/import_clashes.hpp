// Warnings about the double bookings of an import.
#pragma once

#include "nodes/access/league_access.hpp"
#include "server/imports/import_plan.hpp"

namespace touchline::nodes {

/// Adds a note for each double booking in the division, if the import adds or moves matches. With
/// `is_preview` they have not been added or moved yet. Blocks.
void add_clash_notes(league_access& access, season_update& update, bool is_preview);

/// Adds a note for each double booking in the division after an import was undone. Blocks.
void add_clash_notes_after_undo(league_access& access, season_update& undone);

} // namespace touchline::nodes
