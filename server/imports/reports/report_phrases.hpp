// Phrases that the reports of an import and of its undo share.
#pragma once

#include "league/files/season_match.hpp"
#include "messages/league/values.hpp"
#include "touchline/phrase.hpp"

namespace touchline::server {

/// The score, "postponed", "void", "abandoned" or "no result".
phrase reported_outcome(const Fixture& match);

/// "2026-09-05 15:00, Northgate Park, Pitch 2".
phrase reported_slot(const MatchSlot& slot);

/// A question about a team's name was not asked.
phrase reported_new_team(const phrase& question);

/// The entry for a command that the league refuses.
league::import_error refused_command(const phrase& label, const phrase& why);

/// Times with an offset could not be converted.
phrase reported_no_time_zone();

} // namespace touchline::server
