// Ends what a person still does in a league, before they are erased.
#pragma once

#include "server/people/people_directory.hpp"

#include <string>
#include <vector>

namespace touchline::nodes {
class league_access;
} // namespace touchline::nodes

namespace touchline::people {

/// Releases the person from squads and open appointments, and suspends their own accounts.
/// Returns the names of the teams whose rules did not let the player go. Safe to repeat.
tl::expected<std::vector<std::string>, refusal> release_person(nodes::league_access& access,
                                                               const people_directory& directory,
                                                               const person& who, const origin& by);

} // namespace touchline::people
