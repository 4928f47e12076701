// Phrases that the reports of an import and of its undo share.
#pragma once

#include "messages/league/values.hpp"
#include "touchline/phrase.hpp"

namespace touchline::nodes {

/// "postponed", "void" or "abandoned".
phrase reported_state(FixtureState state);

/// Stands in for the score of a match that has none.
phrase reported_no_result();

/// "2026-09-05 15:00, Northgate Park".
phrase reported_place(const std::string& date, const std::string& time, const std::string& ground);

/// A name in the file is read as a team that the league knows under another.
phrase reported_other_name(const std::string& name, const std::string& team);

/// A question about a team's name was not asked.
phrase reported_new_team(const phrase& question);

/// Times with an offset could not be converted.
phrase reported_no_time_zone();

} // namespace touchline::nodes
