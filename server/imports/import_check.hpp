// Finds the division and season that a file continues, and checks the plan for it.
#pragma once

#include "server/imports/imported_season.hpp"
#include "server/imports/stored_seasons.hpp"

#include <span>
#include <vector>

namespace touchline::server {

/// Warns or asks if a planned season would create a division, but seems to continue another.
tl::expected<void, refusal> check_new_divisions(entity_access& access,
                                                std::span<imported_season> seasons,
                                                const import_permission& check_permission,
                                                league::interpretation& how);

/// Gives a season that was not stated the key of the stored season that it continues. Returns
/// whether the key has changed, so that the season must be planned again.
/// @param all the file's seasons, no two of which may go into one
bool continue_season(imported_season& season, std::span<const imported_season> all,
                     stored_seasons& stored, league::interpretation& how);

/// Adds warnings to a planned season, and questions to the interpretation.
void check_season(imported_season& season, const stored_seasons& stored,
                  league::interpretation& how);

/// Adds a note for each double booking, after an undo or if the import adds or moves matches. With
/// `is_preview`, which is only for a division, they have not been added or moved yet. Blocks.
void add_clash_notes(entity_access& access, season_update& update, bool is_preview);

/// Warns of teams with two matches at once where `add_clash_notes` does not: in a replay, in the
/// preview of a cup, and if both matches have been played.
void warn_of_clashes(imported_season& season, bool only_played, league::interpretation& how);

/// Whether a finding is expected of a correct file, and so is shown as a note.
bool needs_no_action(const league::finding& found);

/// Records findings, or asks their questions. The season's notes repeat the warnings among them,
/// and those that need no action.
void report_findings(std::vector<league::finding> findings, imported_season& season,
                     league::interpretation& how);

} // namespace touchline::server
