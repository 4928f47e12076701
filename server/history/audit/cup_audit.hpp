// Checks a stored cup against its bracket.
#pragma once

#include "actors/league/fixture_manager/fixture_manager.pb.h"

#include <string>
#include <vector>

namespace touchline::server {

/// One sentence for each match that the bracket needs and the cup does not have, and for each match
/// in force that the bracket does not need.
std::vector<std::string> cup_problems(const actors::FixtureManagerState& cup);

} // namespace touchline::server
