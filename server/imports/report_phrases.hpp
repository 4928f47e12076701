// Phrases that the reports of an import and of its undo share.
#pragma once

#include "messages/values.hpp"
#include "touchline/phrase.hpp"

namespace touchline::nodes {

/// "postponed", "void" or "abandoned".
phrase reported_state(FixtureState state);

/// Stands in for the score of a match that has none.
phrase reported_no_result();

} // namespace touchline::nodes
