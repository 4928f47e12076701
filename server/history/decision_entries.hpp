// The history entries of team decisions. Their steps in the seasons are not listed again.
#pragma once

#include "server/history/history_entry.hpp"

namespace touchline::server {

/// Whether a record is a step of a team decision or its undo.
bool is_decision_step(const Cause& cause);

/// The sentence of a TEAM_DECISION.
phrase team_decision_text(const history_fact& fact);

} // namespace touchline::server
